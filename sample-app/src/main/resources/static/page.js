const element = (id) => document.getElementById(id);

// Names and notes come from other nodes and users, so they are set as text, never as HTML
function show(id, lines) {
	const list = element(id);
	if (lines.join('\n') !== [...list.children].map((item) => item.textContent).join('\n')) {
		list.replaceChildren(...lines.map((line) => Object.assign(document.createElement('li'), { textContent: line })));
	}
}

async function request(path, options) {
	const response = await fetch(`cluster/${path}`, { signal: AbortSignal.timeout(10_000), ...options });
	if (!response.ok) {
		throw Object.assign(new Error(`status ${response.status}`), { status: response.status });
	}
	return response;
}

function describe(error) {
	return error.status ? `this instance answers with ${error.message}` : 'this instance is not responding';
}

// Shows the lines for the resource cluster/<id> in the list <id>, every second
async function poll(id, toLines, absent) {
	try {
		show(id, toLines(await (await request(id)).json()));
	} catch (error) {
		show(id, [error.status === 404 && absent ? absent : `Data is not available: ${describe(error)}. Retrying.`]);
	}
	setTimeout(poll, 1000, id, toLines, absent);
}

// Returns the error, if the request fails
function post(path, body) {
	return request(path, { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(body) })
		.then(() => undefined, (error) => error);
}

// Shows each failure on its own line
function report(id, text, millis) {
	const line = Object.assign(document.createElement('div'), { textContent: text });
	element(id).append(line);
	setTimeout(() => line.remove(), millis);
}

poll('members', ({ self, others, changes }) => {
	show('changes', changes);
	return [`This is ${self}.`, others.length ? `Connected to ${others.join(', ')}.` : 'No other node is connected.'];
});
poll('calls', ({ service, calls, responses, problems }) => [
	`Calling http://${service} every second:`,
	...Object.entries(responses).map(([node, count]) => `${node} answered ${count} of ${calls}`),
	...problems,
]);
poll('notes', (notes) => notes.map(({ sender, text }) => `${sender}: ${text}`));
poll('price', ({ cents, loadedAt }) => [
	`This instance cached the price ${(cents / 100).toFixed(2)} at ${new Date(loadedAt).toLocaleTimeString()}.`,
]);
poll('job', ({ leader, runs }) => [
	leader ? `The leader is ${leader}. Stop it, and another instance takes over.` : 'There is no leader yet.',
	`This instance has run the job ${runs} ${runs === 1 ? 'time' : 'times'}.`,
], 'The leader is turned off. Set macula.gossip.leader.enabled=true to elect one.');

// The field is emptied at once, so that the next note can be typed and a double click sends one
element('note').addEventListener('submit', async (event) => {
	event.preventDefault();
	const field = element('note-text');
	const text = field.value.trim();
	field.value = '';
	field.focus();
		const error = text && await post('notes', { text });
	if (error) {
		// Only a response shows that the instance has refused it
		report('note-error', `"${text}" ${error.status ? 'was not sent' : 'may have been sent'}: ${describe(error)}.`, 30_000);
		field.value ||= text;
	}
});
element('evict').addEventListener('click', async (event) => {
// The second click of a double click has the detail 2
	const error = event.detail < 2 && await post('price/eviction', {});
	if (error) {
		element('evict-error').replaceChildren();
		report('evict-error', `The request failed: ${describe(error)}.`, 5000);
	}
});
