// Text from other nodes is only ever added as text nodes, never as markup.

const REFRESH_MILLIS = 2000;

const TIMEOUT_MILLIS = 5000;

const MASK = '******';

const byId = (id) => document.getElementById(id);

// Rows are kept between refreshes, so that focus, selection and open details survive
const rows = new Map();

let clusters = [];

// When the data arrived, by the browser's clock
let receivedAt;

// The name or address that Explain follows
let asked;

function element(tag, ...children) {
	const created = document.createElement(tag);
	created.append(...children);
	return created;
}

function setText(target, text) {
	if (target.textContent !== text) {
		target.textContent = text;
	}
}

/**
 * Replace the children of an element, unless the items are those that it shows.
 */
function show(target, items, render) {
	const json = JSON.stringify(items);
	if (target.shown !== json) {
		target.shown = json;
		target.replaceChildren(...items.flatMap(render));
	}
}

function count(number, noun) {
	return `${number} ${noun}${number === 1 ? '' : 's'}`;
}

function duration(millis) {
	const seconds = Math.max(0, Math.floor(millis / 1000));
	const [size, unit] = [[86400, 'd'], [3600, 'h'], [60, 'min']].find(([each]) => seconds >= 2 * each) ?? [1, 's'];
	return `${Math.floor(seconds / size)} ${unit}`;
}

/**
 * Replace the timestamps in an explanation by their age on the server's clock.
 */
function withAges(text, now) {
	return text.replace(/\b(at|since) (\d{4}-\d\d-\d\dT[\d:.]+Z)/g, (all, word, time) => {
		const age = duration(now - Date.parse(time));
		return word === 'at' ? `${age} ago` : `for ${age}`;
	});
}

/**
 * Split the filter into words. A quoted text is one, and so is a negation such as "not ready", and a pair with spaces around its "=".
 */
function terms() {
	const text = byId('filter').value.toLowerCase().replace(/"[^"]*"?|\s+=\s*/g, (part) => part.startsWith('"') ? part : '=');
	return (text.match(/\b(?:state=)?not\s+\S+|(?:"[^"]*"?|[^\s"])+/g) ?? [])
		.map((term) => term.replaceAll('"', '').replace(/^(state=)?not\s+/, '$1not '));
}

/**
 * Each term must be in the texts or the state. One of the form key=value must equal an entry, and key= needs only the key.
 */
function matches(texts, entries, state = '') {
	const text = texts.join(' ').toLowerCase();
	const hasEntry = (term) => entries.some(([key, value]) => [`${key}=`, `${key}=${value}`].some((pair) => pair.toLowerCase() === term));
	const hasState = (term) => state.startsWith('not ') ? state.startsWith(term) : state.includes(term);
	return terms().every((term) => term.includes('=') ? hasEntry(term) : text.includes(term) || hasState(term));
}

/**
 * Return a value for a column, which has no room for the reason that the details give.
 */
function unlessMasked(value = '') {
	return value === MASK ? 'masked' : value;
}

function createRow(node) {
	const details = element('details', element('summary', node), element('dl'));
	const row = element('tr', element('th'), element('td', details, Object.assign(element('div'), { className: 'quiet pod' })), ...Array.from({ length: 7 }, () => element('td')));
	row.cells[0].scope = 'row';
	document.querySelectorAll('thead th').forEach((title, index) => {
		row.cells[index].dataset.label = title.textContent;
	});
	row.dataset.node = node;
	return row;
}

function columns(instance) {
	return [...['application', 'node', 'state', 'version', 'starter', 'link', 'address'].map((key) => [key, instance[key] ?? '']),
		['leader', Boolean(instance.leader)]];
}

function updateRow(row, instance, self) {
	const [application, node, state, version, starter, zone, leader, uptime, link] = row.cells;
	row.dataset.state = instance.state;
	row.classList.toggle('self', instance.node === self);
	row.hidden = !matches([instance.application, instance.node, instance.version, instance.address,
		instance.link, instance.leader ? 'leader' : '', ...Object.values(instance.metadata ?? {})],
		[...columns(instance), ...Object.entries(instance.metadata ?? {})], instance.state);
	setText(application, instance.application || '(no name)');
	setText(node.querySelector('.pod'), instance.metadata?.pod ? `pod ${unlessMasked(instance.metadata.pod)}` : '');
	setText(state, instance.state);
	setText(version, unlessMasked(instance.version));
	setText(starter, instance.starter ?? '');
	setText(zone, unlessMasked(instance.metadata?.zone));
	setText(leader, instance.leader ? '★ leader' : '');
	setText(link, instance.link ?? '');
	// Other nodes report no uptime, so the age of the link is a lower bound
	setText(uptime, (instance.uptimeKnown ? '' : '≥ ') + duration(instance.uptime ?? 0));
	show(node.querySelector('dl'), [['address', instance.address], ...Object.entries(instance.metadata ?? {})],
		([key, value]) => [element('dt', key), value === MASK && instance.masked?.[key]
			? Object.assign(element('dd', `Masked, because ${instance.masked[key]}.`), { className: 'quiet' }) : element('dd', value)]);
}

function renderInstances(cluster) {
	const order = (instance) => `${instance.application ? 0 : 1} ${instance.application} ${instance.node}`;
	const instances = [...cluster.instances ?? []].sort((a, b) => order(a).localeCompare(order(b), 'en', { numeric: true }));
	const names = new Set(instances.map((instance) => instance.node));
	for (const [name, row] of rows) {
		if (!names.has(name)) {
			row.remove();
			rows.delete(name);
		}
	}
	const body = byId('instances');
	instances.forEach((instance, index) => {
		const row = rows.get(instance.node) ?? createRow(instance.node);
		rows.set(instance.node, row);
		updateRow(row, instance, cluster.node);
		if (body.children[index] !== row) {
			body.insertBefore(row, body.children[index] ?? null);
		}
	});
	const shown = instances.filter((instance) => !rows.get(instance.node).hidden);
	const applications = new Set(shown.map((instance) => instance.application?.toLowerCase()).filter(Boolean));
	const ready = shown.filter((instance) => instance.state === 'ready').length;
	setText(byId('summary'), (shown.length < instances.length ? `${shown.length} of ` : '')
		+ `${count(instances.length, 'node')}, ${ready} ready, in ${count(applications.size, 'application')}`);
}

/**
 * List the nodes that match the filter, and return a sentence on the others.
 */
function showAbsent(target, nodes, now) {
	const isShown = ({ node, application, metadata = {}, why }) => matches([node, application, why, ...Object.values(metadata)],
		[['node', node], ['application', application], ...Object.entries(metadata)]);
	const hidden = nodes.filter((each) => !isShown(each));
	const shown = nodes.filter(isShown).map(({ node, metadata, why, omittedEntries }) => ({
		node,
		pod: unlessMasked(metadata?.pod),
		why: withAges(why, now) + (omittedEntries > 0 ? ` Its metadata was large, and ${count(Number(omittedEntries), 'value')} of it ${omittedEntries > 1 ? 'were' : 'was'} not kept.` : ''),
	}));
	show(target, shown, ({ node, pod, why }) => {
		const item = element('li', element('b', node), pod ? ` (pod ${pod}) ` : ' ', why);
		item.dataset.node = node;
		return item;
	});
	const partial = hidden.filter((each) => each.omittedEntries > 0).length;
	return hidden.length ? `The filter hides ${hidden.length}${partial ? `, of which ${partial} had more metadata than was kept` : ''}. ` : '';
}

/**
 * Return a sentence on the nodes that the server has counted and not sent.
 */
function omitted(total = 0, listed = []) {
	const more = total - listed.length;
	return more > 0 ? `${more} more ${more === 1 ? 'is' : 'are'} not listed.` : '';
}

function renderMissing(cluster) {
	const missing = [...cluster.missing ?? [], ...cluster.refused ?? []];
	const hidden = showAbsent(byId('missing'), missing, cluster.now);
	setText(byId('left-summary'), showAbsent(byId('left'), cluster.left ?? [], cluster.now)
		+ omitted(cluster.leftCount, cluster.left));
	byId('left-section').hidden = !cluster.left?.length;
	setText(byId('missing-summary'),
		missing.length ? hidden + omitted(cluster.missingCount, cluster.missing) : 'No node is missing.');
	setText(byId('look-back'), `Crashes and stops are listed for ${duration(cluster.lookBack)}, if this node has seen them.`);
}

function render() {
	show(byId('cluster'), clusters.map((each) => each.name), (name) => new Option(name, name, false, name === 'default'));
	byId('cluster').hidden = clusters.length < 2;
	const cluster = clusters.find((each) => each.name === byId('cluster').value);
	if (cluster) {
		setText(byId('self'), `as seen by ${cluster.node || 'this node'}`);
		byId('standalone-section').hidden = !cluster.standalone;
		byId('problems-section').hidden = !cluster.problems?.length;
		show(byId('problems'), cluster.problems ?? [], (problem) => element('li', problem));
		renderInstances(cluster);
		renderMissing(cluster);
	}
}

async function request(path) {
	const response = await fetch(new URL(path, import.meta.url),
		{ headers: { Accept: 'application/json' }, cache: 'no-store', signal: AbortSignal.timeout(TIMEOUT_MILLIS) });
	if (!response.ok || response.redirected) {
		throw Object.assign(new Error(),
			{ status: response.status, denied: response.redirected || [401, 403].includes(response.status) });
	}
	return response.json();
}

function setStatus(state, text) {
	byId('status').dataset.state = state;
	document.body.dataset.state = state;
	setText(byId('status'), text);
}

function describeFailure(error) {
	return error.denied ? 'Access was denied. Reload the page to sign in.' : 'The node that serves this page is not responding.';
}

function showWhy(lines) {
	show(byId('why'), lines, (line) => element('p', line));
}

/**
 * The answer for an address has a line for each node. That for a name has sentences about that node.
 */
async function explain() {
	const question = asked;
	if (question) {
		const path = [byId('cluster').value, question.node].map(encodeURIComponent).join('/');
		// The application's Jackson settings may write numbers as strings
		const now = () => Number(clusters[0].now) + Date.now() - receivedAt;
		const lines = await request(path).then(
			(answer) => (question.node.includes('@') ? [`${question.node}: ${answer.join(' ')}`] : answer).map((line) => withAges(line, now())),
			(error) => [[400, 404].includes(error.status) ? 'Enter a node name of the form name@host, or an IP address.'
				: describeFailure(error)]);
		if (question === asked) {
			showWhy(lines);
		}
	}
}

async function refresh() {
	if (!document.hidden) {
		try {
			clusters = (await request('data')).clusters ?? [];
			receivedAt = Date.now();
			render();
			setStatus('live', 'Live');
			await explain();
		}
		catch (error) {
			const age = receivedAt ? ` The data is ${duration(Date.now() - receivedAt)} old.` : '';
			setStatus('away', describeFailure(error) + age + (error.denied ? '' : ' Retrying …'));
			if (asked) {
				showWhy([describeFailure(error)]);
			}
		}
	}
	setTimeout(refresh, REFRESH_MILLIS);
}

byId('filter').addEventListener('input', render);
byId('cluster').addEventListener('change', () => {
	asked = undefined;
	showWhy([]);
	render();
});
byId('ask').addEventListener('submit', async (event) => {
	event.preventDefault();
	asked = { node: byId('ask-name').value.trim() };
	await explain();
	// A screen reader gets the answer once, and not each change of its ages
	setText(byId('why-announced'), byId('why').innerText);
});
refresh();
