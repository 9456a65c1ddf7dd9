// A state is told by colour, by shape and in words.

export const STATES = {
	self: { words: 'this node', shape: 'M-26 0a26 26 0 1 0 52 0a26 26 0 1 0-52 0' },
	stopped: { words: 'this node, stopped', shape: 'M-24-24H24V24H-24Z' },
	connected: { words: 'up', shape: 'M-22 0a22 22 0 1 0 44 0a22 22 0 1 0-44 0' },
	suspected: { words: 'suspected', shape: 'M0-28 29 22H-29Z' },
	discovered: { words: 'discovered, not up', shape: 'M-20-20H20V20H-20Z' },
	down: { words: 'down', shape: 'M0-28 28 0 0 28-28 0Z' },
	unknown: { words: 'unknown to this node', shape: 'M-20-20H20V20H-20Z' }
};

export const KINDS = { JVM: 'JVM', BEAM: 'BEAM', UNKNOWN: '?' };

export const KIND_WORDS = { JVM: 'JVM', BEAM: 'Erlang or Elixir', UNKNOWN: 'unknown' };

const REASONS = {
	LEFT: 'it left the cluster',
	SILENT: 'its announcements timed out',
	LINK_CLOSED: 'its link closed: it stopped, crashed or was disconnected',
	UNRESPONSIVE: 'its announcements stopped and it did not respond to a probe',
	STOPPED: 'this node left the cluster'
};

const EVENTS = {
	discovered: (event) => ' was discovered',
	up: (event) => ' is up',
	down: (event) => ` is down: ${REASONS[event.reason] ?? event.reason}`,
	metadata: (event) => ' published its metadata',
	note: (event) => ` sent: ${event.text}`
};

export function describe(event) {
	return (EVENTS[event.kind] ?? (() => ` ${event.kind}`))(event);
}
