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

// Shows a failure for five seconds
async function post(path, body, errorId) {
	const failure = element(errorId);
	clearTimeout(failure.timer);
	failure.textContent = '';
	try {
		await request(path, { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(body) });
		return true;
	} catch (error) {
		failure.textContent = `The request failed: ${describe(error)}.`;
		failure.timer = setTimeout(() => failure.replaceChildren(), 5000);
		return false;
	}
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
	if (text && !await post('notes', { text }, 'note-error')) {
		field.value = `${text} ${field.value}`.trim();
	}
});
element('evict').addEventListener('click', (event) => {
	// The second click of a double click has the detail 2
	if (event.detail < 2) {
		post('price/eviction', {}, 'evict-error');
	}
});
