// The live platform diagram: clients, addresses, load balancers, servers, data, other resources and the second site.
// Short lists are shown in full; in long ones, healthy items are collapsed.

import {html, nothing} from './lib/lit-html.js';
import {databases} from './databases.js';
import {mirrors} from './mirrors.js';
import {backups} from './backups.js';
import {sites} from './sites.js';
import {volumes} from './volumes.js';
import {dataWires, siteCards, storeCard, stores} from './data.js';
import {bytes, count, duration, number} from './format.js';
import {mark, statusLabel, tag, when} from './parts.js';
import {open, opener} from './sheets.js';
import {isPlatform, state} from './store.js';
import {resourceState, sheetOf, survey, workOf} from './survey.js';
import {drawWires} from './wires.js';
import {known, many, problemText, t} from './messages.js';

const FULL_SERVERS = 8; // per backend; beyond this, each server is a small cell
const FULL_POOLS = 4; // beyond this, each healthy backend gets one line
const FULL_CARDS = 6; // healthy load balancers or groups; the rest are collapsed
const FULL_MACHINES = 12;
const FULL_PROBLEMS = 8;
const IMPACT_MARKS = {outage: 'down', warning: 'failing', notice: 'aside'};
const HAS_OWN_CARD = /^aplomb:+(Database|Volume|Mirror|Site)$/;

/** Renders the page. */
export function platformPage() {
  const surveyed = survey(state.snapshot);
  const overview = {...surveyed, pools: surveyed.pools.filter(one => !one.isRoute)};
  const data = stores(state.snapshot.cluster);
  const site = state.snapshot.cluster?.site;
  const others = overview.resources.filter(group => group.state !== 'up' || !group.resources.every(one => HAS_OWN_CARD.test(one.agent)));
  const poolCards = [...overview.pools.map(one => 'p:' + one.name), 'p:'];
  requestAnimationFrame(() => drawWires(document.querySelector('.flow'), [...wiresOf(overview), ...dataWires(poolCards, data, site)]));
  return html`${headline(overview)}
    <section class="flow" aria-label=${t('picture')}>
      <svg class="wires" aria-hidden="true"></svg>
      ${lane('clients', [clients(overview)])}
      ${lane('addresses', overview.addresses.map(address))}
      ${lane('balancers', folded(overview.balancers, one => balancer(one, overview), 'balancers.more'))}
      ${lane('servers', pools(overview.pools), isPlatform() && 'applications')}
      ${lane('resources', [...data.map(storeCard), ...(isPlatform() ? [] : resources(others))], isPlatform() && 'data')}
      ${lane('site', siteCards(site))}
    </section>
    ${isPlatform() ? machines(overview.hosts) : nothing}
    ${databases(state.snapshot.cluster?.databases ?? [])}
    ${volumes(state.snapshot.cluster?.volumes ?? [])}
    ${mirrors(state.snapshot.cluster?.mirrors ?? [])}
    ${backups(state.snapshot.cluster?.backups ?? [])}
    ${sites(state.snapshot.cluster?.site)}
    ${monitoredServices(overview.monitors)}
    ${isPlatform() ? html`<details class="more cluster"><summary>${t('resources.all')}</summary>
      <ul class="rows">${state.snapshot.cluster.resources.map(resource => resourceRow(resource))}</ul></details>` : machines(overview.hosts)}`;
}

function headline(overview) {
  const verdict = overview.snapshot.verdict;
  const serious = verdict.problems.filter(one => one.impact !== 'notice');
  if (state.link === 'lost' || verdict.state === 'unknown') {
    return html`<div class="headline"><h1>${mark('unknown')}${t('headline.unknown')}</h1></div>`;
  }
  const applications = verdict.parts.filter(one => one.kind === 'application');
  const closed = applications.length > 0 && applications.every(one => one.state === 'maintenance');
  const open = serious.length > 0 ? many('headline.stands', serious.length) : t('headline.well');
  const serving = closed ? t('headline.maintenance') : open;
  const text = {down: t('headline.broken'), standby: t('headline.standby')}[verdict.state] ?? serving;
  const shape = IMPACT_MARKS[serious[0]?.impact] ?? 'up';
  const rows = verdict.problems.map(one => html`<li data-impact=${one.impact}>${mark(IMPACT_MARKS[one.impact])}
    ${problemLine(one, overview)}${one.related.length === 0 ? nothing : html`<details><summary>${many('problems.related', one.related.length)}</summary>
      ${one.related.map(other => html`<p>${problemLine(other, overview)}</p>`)}</details>`}</li>`);
  return html`<div class="headline ${shape}"><h1>${mark(shape)}${text}</h1>
    ${verdict.redundancy === 'unknown' || verdict.state === 'down' ? nothing : html`<p class="faint">${t('redundancy.' + verdict.redundancy)}</p>`}
    ${rows.length === 0 ? nothing : html`<ul class="problems">${rows.slice(0, FULL_PROBLEMS)}</ul>`}
    ${rows.length <= FULL_PROBLEMS ? nothing : html`<details><summary>${many('problems.more', rows.length - FULL_PROBLEMS)}</summary>
      <ul class="problems">${rows.slice(FULL_PROBLEMS)}</ul></details>`}</div>`;
}

function problemLine(problem, overview) {
  const sheet = sheetOf(problem, overview);
  return html`<span>${problemText(problem)}<code class="faint advice">${problem.command}</code></span>
    ${sheet ? opener(sheet, t('details'), 'quiet') : nothing}`;
}

function lane(name, cards, title) {
  if (cards.length === 0) return nothing;
  return html`<section class="lane ${name}"><h2>${t('lane.' + (title || name))}</h2>${cards}</section>`;
}

/** Renders cards for all unhealthy items and a few healthy ones; the rest are collapsed. */
function folded(things, card, more) {
  const healthy = things.filter(one => one.state === 'up');
  const rest = healthy.slice(FULL_CARDS);
  return [
    ...things.filter(one => one.state !== 'up' || !rest.includes(one)).map(card),
    ...(rest.length === 0 ? [] : [html`<details class="more"><summary>${mark('up')}${many(more, rest.length)}</summary>${rest.map(card)}</details>`]),
  ];
}

/** The connections of an HTTP frontend include the checks of the other machines. */
function rateOf({mode, traffic}) {
  return mode === 'http' ? traffic.requestRate : traffic.sessionRate;
}

function clients(overview) {
  const frontends = overview.balancers.filter(one => one.machine.reachable).flatMap(one => one.frontends);
  const sum = read => frontends.reduce((total, frontend) => total + read(frontend), 0);
  return html`<div class="card" data-wire="clients">
    ${frontends.length === 0 ? t('clients') : html`<p class="metric"><b>${count(sum(rateOf))}</b> ${t('requests.per.second')}</p>
    <p class="faint">${many('sessions.open', sum(frontend => frontend.traffic.sessions))}</p>`}</div>`;
}

function address(one) {
  const title = one.kind === 'resource' ? one.addresses[0] ?? one.name : one.name;
  const next = one.others.find(other => other.state === 'BACKUP');
  return html`<div class="card ${one.state}" data-wire="a:${one.name}">
    <h3>${mark(one.state, t('state.' + one.state))}${opener(one.kind === 'router' ? ['address', one.name] : ['resource', one.name], title)}</h3>
    ${one.addresses.filter(text => text !== title).map(text => html`<p><code>${text}</code></p>`)}
    <p>${one.holders.length > 0 ? html`${t('address.has', one.holders.join(', '))}${one.sinceMs > 0 ? html` <span class="faint together">${t('since.short')} ${when(one.sinceMs)}</span>` : nothing}` : html`<strong>${t('address.none')}</strong>`}</p>
    ${next ? html`<p class="faint">${t('address.next', next.machine)}</p>` : nothing}</div>`;
}

function balancer(host, overview) {
  const holds = overview.addresses.filter(one => one.holders.includes(host.name));
  const waits = overview.addresses.some(one => one.kind === 'router' || overview.balancers.some(other => one.holders.includes(other.name)));
  const role = host.state === 'down' ? t('balancer.silent') : holds.length > 0 ? t('balancer.active') : waits ? t('balancer.waits') : t('balancer.serves');
  const rate = host.frontends.reduce((sum, part) => sum + rateOf(part), 0);
  return html`<div class="card ${host.state} ${holds.length > 0 ? 'active' : ''}" data-wire="b:${host.name}">
    <h3>${mark(host.state, t('state.' + host.state))}${opener(['machine', host.name], host.name)}<span class="role">${role}</span></h3>
    ${host.state === 'down' ? nothing : html`<p class="faint">${t('per.second', count(rate))}</p>
    ${host.frontends.filter(part => part.status !== 'OPEN').map(part => html`<p>${mark('failing')}${part.name}: ${known('frontend.', part.status)}</p>`)}`}</div>`;
}

function pools(all) {
  if (all.length <= FULL_POOLS) return all.map(pool);
  const healthy = all.filter(one => one.state === 'up');
  const row = one => html`<li>${mark('up', t('state.up'))}<span>${one.name}</span><span class="faint">${t('pool.serving', one.serving, one.servers.length)}</span></li>`;
  return [...all.filter(one => one.state !== 'up').map(pool), html`<div class="card up" data-wire="p:">
    <ul class="rows">${healthy.slice(0, FULL_SERVERS).map(row)}</ul>
    ${healthy.length <= FULL_SERVERS ? nothing : html`<details class="more"><summary>${mark('up')}${many('pools.more', healthy.length - FULL_SERVERS)}</summary>
      <ul class="rows">${healthy.slice(FULL_SERVERS).map(row)}</ul></details>`}</div>`];
}

function pool(one) {
  const inFull = one.servers.length <= FULL_SERVERS ? one.servers : one.servers.filter(server => server.state !== 'up');
  return html`<div class="card ${one.state}" data-wire="p:${one.name}">
    <h3>${mark(one.state, t('state.' + one.state))}${isPlatform() ? html`<a href="#/applications">${one.name}</a>` : html`<span class="name">${one.name}</span>`}<span class="role">${t('pool.serving', one.serving, one.servers.length)}</span></h3>
    ${one.servers.length <= FULL_SERVERS ? nothing : html`<div class="cells" aria-hidden="true" @click=${event => event.target.dataset.name && open(['server', one.name, event.target.dataset.name])}>${one.servers.map(server => html`<i class=${server.state} title=${server.name} data-name=${server.name}></i>`)}</div>`}
    <ul class="rows">${inFull.slice(0, 2 * FULL_SERVERS).map(server => html`<li class=${server.state}>${mark(server.state, t('state.' + server.state))}${opener(['server', one.name, server.name], serverLabel(server, one))}
      <span class="faint">${server.state === 'up' ? (server.views[0].server.backup ? t('server.backup') : t('per.second', count(server.requestRate))) : server.views[0].server.status}</span></li>`)}</ul>
    ${one.queued > 0 ? html`<p>${mark('failing')}${many('pool.queued', one.queued)}</p>` : nothing}</div>`;
}

/** On a platform, the only instance of an application on a machine goes by the name of that machine. */
function serverLabel(server, pool) {
  const instances = state.snapshot.cluster?.service?.applications.flatMap(one => one.instances) ?? [];
  const machineOf = ({views}) => instances.find(one => one.address === views[0].server.address)?.machine;
  const machine = machineOf(server);
  return machine && pool.servers.filter(other => machineOf(other) === machine).length === 1 ? machine : server.name;
}

function resources(groups) {
  const single = groups.filter(group => group.single);
  const cards = folded(groups.filter(group => !group.single), group => html`<div class="card ${group.state}">
    <h3>${mark(group.state, t('state.' + group.state))}<span class="name">${group.name}</span><span class="role">${group.nodes.length === 1 ? t('on', group.nodes[0]) : t('kind.' + group.kind)}</span></h3>
    <ul class="rows">${group.resources.map(resource => resourceRow(resource, group.nodes.length === 1))}</ul></div>`, 'groups.more');
  const unhealthy = single.filter(group => group.state !== 'up');
  const healthy = single.filter(group => group.state === 'up');
  if (single.length === 0) return cards;
  return [...cards, html`<div class="card ${unhealthy.length > 0 ? unhealthy[0].state : 'up'}"><ul class="rows">
    ${[...unhealthy, ...healthy.slice(0, FULL_SERVERS)].map(group => resourceRow(group.resources[0]))}</ul>
    ${healthy.length <= FULL_SERVERS ? nothing : html`<details class="more"><summary>${mark('up')}${many('resources.more', healthy.length - FULL_SERVERS)}</summary>
      <ul class="rows">${healthy.slice(FULL_SERVERS).map(group => resourceRow(group.resources[0]))}</ul></details>`}</div>`];
}

function resourceRow(resource, together = false) {
  const how = resourceState(resource);
  return html`<li class=${how}>${mark(how, t('state.' + how))}${opener(['resource', resource.id], resource.id)}
    <span class="faint">${resource.nodes.length === 0 || resource.role !== 'Started' ? known('role.', resource.role) : ''} ${resource.nodes.length > 0 && !together ? t('on', resource.nodes.join(', ')) : ''}</span></li>`;
}

function monitoredServices(monitors) {
  if (monitors.length === 0) return nothing;
  const order = monitors.toSorted((a, b) => (a.state === 'up') - (b.state === 'up'));
  return html`<section><h2>${t('watched')}</h2><ul class="watched">${order.map(one => html`<li class=${one.state}>${mark(one.state, t('state.' + one.state))}
    ${opener(['monitor', one.key], one.key)} <span class="faint">${one.summary}</span></li>`)}</ul></section>`;
}

function machines(hosts) {
  const unhealthy = hosts.filter(one => one.state !== 'up');
  const healthy = hosts.filter(one => one.state === 'up');
  const all = hosts.length <= FULL_MACHINES;
  const linked = hosts.some(one => one.node?.links.length > 0);
  const table = rows => html`<div class="wide"><table class="machines"><thead><tr><th scope="col">${t('machine')}</th><th scope="col">${t('machine.state')}</th>
    <th scope="col">${t('machine.runs')}</th><th scope="col" class="n">${t('machine.load')}</th><th scope="col" class="n">${t('machine.free')}</th>${linked ? html`<th scope="col">${t('links')}</th>` : nothing}</tr></thead>
    <tbody>${rows.map(host => machineRow(host, linked))}</tbody></table></div>`;
  return html`<section><h2>${t('machines')}</h2>${all ? table(hosts) : html`${unhealthy.length > 0 ? table(unhealthy) : nothing}
    <details class="more"><summary>${mark('up')}${many('machines.more', healthy.length)}</summary>${table(healthy)}</details>`}</section>`;
}

function machineRow(host, linked) {
  const {machine, node} = host;
  const runs = [...(machine?.proxies.length > 0 && !isPlatform() ? [t('machine.proxy')] : []), ...workOf(host, state.snapshot)];
  return html`<tr><th scope="row">${opener(['machine', host.name], host.name)}</th>
    <td>${tag(host.state, statusLabel(host))}</td>
    <td>${runs.length > 4 && !isPlatform() ? many('machine.things', runs.length) : runs.join(', ')}</td>
    <td class="n">${machine?.reachable ? html`${number(machine.load, 2)} <span class="faint">/ ${machine.processors}</span>` : ''}</td>
    <td class="n">${machine?.reachable ? html`${bytes(machine.memoryFreeBytes)} <span class="faint">/ ${bytes(machine.memoryBytes)}</span>` : ''}</td>
    ${linked ? html`<td>${links(host.state === 'down' ? [] : node?.links ?? [])}</td>` : nothing}</tr>`;
}

/** Lists failed links by name, and summarizes the others by round-trip time. */
function links(all) {
  const cut = all.filter(link => !link.up);
  const times = all.filter(link => link.up && link.roundTripUs >= 0).map(link => link.roundTripUs);
  return html`${cut.slice(0, 4).map(link => html`${tag('down', t('link.to', link.to, link.network))} `)}${
    times.length === 0 ? nothing : html`<span class="faint">${many('links.work', times.length)}, ${duration(Math.max(...times) / 1000)}</span>`}`;
}

/** Returns the lines of the diagram: [from, to, how]. */
function wiresOf(overview) {
  const wires = [];
  for (const one of overview.addresses) {
    const broken = one.holders.length !== 1;
    wires.push(['clients', 'a:' + one.name, broken ? 'broken' : 'active']);
    one.holders.forEach(name => wires.push(['a:' + one.name, 'b:' + name, broken ? 'broken' : 'active']));
    one.others.forEach(other => wires.push(['a:' + one.name, 'b:' + other.machine, other.state === 'BACKUP' ? 'standby' : 'broken']));
  }
  const addressHolders = overview.addresses.flatMap(one => one.holders);
  for (const host of overview.balancers.filter(one => one.state !== 'down')) {
    if (overview.addresses.length === 0) wires.push(['clients', 'b:' + host.name, 'active']);
    // Standby load balancers would only duplicate these lines.
    if (addressHolders.length > 0 && !addressHolders.includes(host.name)) continue;
    const mine = overview.pools.filter(part => part.machines.includes(host.name));
    const inFull = mine.filter(one => overview.pools.length <= FULL_POOLS || one.state !== 'up');
    inFull.forEach(one => wires.push(['b:' + host.name, 'p:' + one.name, one.state === 'down' ? 'broken' : 'active']));
    if (inFull.length < mine.length) wires.push(['b:' + host.name, 'p:', 'active']);
  }
  return wires;
}
