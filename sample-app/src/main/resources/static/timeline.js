import { byId, html, timeOf } from './dom.js';

const MOST = 200;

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

const list = byId('timeline');

let lastId = 0;

/**
 * Add an event. A stream that was opened anew begins with what is shown already.
 */
export function add(event) {
	if (event.id <= lastId) {
		return;
	}
	lastId = event.id;
	byId('nothing').hidden = true;
	list.prepend(html('li', { 'data-kind': event.kind, 'data-node': event.node },
		timeOf(event.at), html('span', {}, html('b', {}, event.node), describe(event))));
	while (list.children.length > MOST) {
		list.lastElementChild.remove();
	}
}

function describe(event) {
	return (EVENTS[event.kind] ?? (() => ` ${event.kind}`))(event);
}
