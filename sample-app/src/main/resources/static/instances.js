import { byId, html, setText } from './dom.js';

const REFRESH_EVERY = 2000;

const button = byId('readiness');

let ready = true;

let requested = 0;

/**
 * Show which instances answer load-balanced calls, and keep that up to date.
 * @param request fetches a path and resolves to its JSON
 */
export function start(request) {
	button.addEventListener('click', () => toggle(request));
	poll(request);
}

async function poll(request) {
	if (!document.hidden) {
		await refresh(request);
	}
	setTimeout(poll, REFRESH_EVERY, request);
}

async function refresh(request) {
	const number = ++requested;
	const result = await request('cluster/calls').catch(() => null);
	// A response that a click has overtaken would show the previous readiness
	if (number !== requested) {
		return;
	}
	if (result === null) {
		byId('instances').replaceChildren();
		setText(byId('call-problems'), 'Failed to load the instances from this node.');
		return;
	}
	setReady(result.ready);
	setText(byId('service'), `http://${result.service}`);
	setText(byId('call-problems'), result.problems.join(' '));
	byId('instances').replaceChildren(...result.instances.map((each) => row(each, result.calls)));
}

async function toggle(request) {
	const wanted = !ready;
	const changed = await request('cluster/readiness', {
		method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify({ ready: wanted })
	}).then(() => true, () => false);
	setText(byId('readiness-problem'), changed ? '' : 'Failed to change the readiness of this node.');
	if (changed) {
		setReady(wanted);
		await refresh(request);
	}
}

function setReady(value) {
	ready = value;
	setText(button, ready ? 'Make this node not ready' : 'Make this node ready');
}

function row(instance, calls) {
	const [state, text] = !instance.ready ? ['not-ready', 'is not ready and receives no calls']
		: instance.answers === 0 ? ['silent', 'is ready, but answered no call']
		: ['answering', `answered ${instance.answers} of ${calls} calls`];
	return html('li', { 'data-node': instance.node, 'data-state': state }, html('b', {}, instance.node), ` ${text}`);
}
