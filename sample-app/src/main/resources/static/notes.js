import { byId, setText } from './dom.js';

/**
 * Send the form's text as a cluster event. It comes back through the stream of events.
 */
export function start(ask) {
	byId('note').addEventListener('submit', async (event) => {
		event.preventDefault();
		const input = byId('note-text');
		const request = {
			method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify({ text: input.value })
		};
		try {
			setText(byId('note-outcome'), describe(await ask('cluster/notes', request)));
			input.value = '';
		}
		catch {
			setText(byId('note-outcome'), 'The event was not confirmed. Check the text and try again.');
		}
	});
}

function describe({ delivered, unreachable }) {
	const reached = `Delivered to ${delivered} other ${delivered === 1 ? 'node' : 'nodes'}.`;
	return unreachable.length ? `${reached} Not reached: ${unreachable.join(', ')}.` : reached;
}
