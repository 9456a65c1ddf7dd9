import { byId, setText } from './dom.js';
import * as instances from './instances.js';
import * as notes from './notes.js';
import * as timeline from './timeline.js';
import * as views from './views.js';

// Other nodes' views change without an event here
const REFRESH_MILLIS = 2000;

const REOPEN_MILLIS = 1000;

const TIMEOUT_MILLIS = 5000;

async function request(path, options = {}) {
	const response = await fetch(path, { signal: AbortSignal.timeout(TIMEOUT_MILLIS), cache: 'no-store', ...options });
	if (!response.ok) {
		throw new Error(`${path}: ${response.status}`);
	}
	return response.status === 204 ? null : response.json();
}

function setStatus(state, text) {
	byId('status').dataset.state = state;
	setText(byId('status'), text);
}

async function refresh() {
	if (!document.hidden) {
		try {
			views.show(await request('cluster/views'));
			setStatus('live', 'Live');
		}
		catch {
			setStatus('away', 'This node is not responding. Retrying …');
		}
	}
	setTimeout(refresh, REFRESH_MILLIS);
}

/**
 * Open the stream of events. The browser reopens it when it breaks, but not after an error status.
 */
function listen() {
	const stream = new EventSource('cluster/events');
	stream.onmessage = (message) => timeline.add(JSON.parse(message.data));
	stream.onerror = () => {
		if (stream.readyState === EventSource.CLOSED) {
			setTimeout(listen, REOPEN_MILLIS);
		}
	};
}

async function announce() {
	const button = byId('announce');
	setText(button, await request('cluster/announcement', { method: 'POST' }).then(() => 'Announced', () => 'Not announced'));
	setTimeout(() => setText(button, 'Announce now'), REOPEN_MILLIS);
}

byId('announce').addEventListener('click', announce);
listen();
refresh();
instances.start(request);
notes.start(request);
