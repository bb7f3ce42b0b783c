// Statistics of every frontend, backend and server, with plots of the last hour.

import {html, nothing} from './lib/lit-html.js';
import {callApi} from './api.js';
import {bytes, count, duration, formatTime, number} from './format.js';
import {storedHour} from './history.js';
import {choice, mark, whenLoaded, save} from './parts.js';
import {plot} from './plot.js';
import {open} from './sheets.js';
import {redraw, state} from './store.js';
import {serverState} from './survey.js';
import {many, t} from './messages.js';

const SECONDS = 3600;
const REFRESH_MS = 10_000; // sufficient for a one-hour plot
const MAX_LINES = 5; // more are hard to distinguish; the rest are summed into one line

const COLUMNS = [
  ['name', row => row.name],
  ['status', row => row.status],
  ['requestRate', row => row.traffic.requestRate || row.traffic.sessionRate, count],
  ['sessions', row => row.traffic.sessions, count],
  ['queued', row => row.queued ?? '', count],
  ['requests', row => row.traffic.requests, count],
  ['clientErrors', row => row.traffic.clientErrors, count],
  ['serverErrors', row => row.traffic.serverErrors, count],
  ['errors', row => row.traffic.errors, count],
  ['denied', row => row.traffic.denied, count],
  ['bytesIn', row => row.traffic.bytesIn, bytes],
  ['bytesOut', row => row.traffic.bytesOut, bytes],
  ['responseMs', row => row.responseMs ?? '', duration],
  ['weight', row => row.weight ?? '', count],
  ['since', row => row.sinceS ?? '', value => duration(value * 1000)],
];
const PLOTS = [['requestRate', count], ['errorRate', count], ['sessions', count], ['bytesOutRate', bytes]];

const view = {filter: '', show: 'all', machine: '', sort: '', down: false, series: null, kind: 'frontend'};
let requestedMs = 0;

/** Renders the page. */
export function statisticsPage() {
  refresh();
  const all = rowsOf(state.snapshot);
  const machines = [...new Set(all.map(row => row.machine))];
  const rows = sorted(all.filter(row => shown(row)));
  // The console samples the load balancers itself, so it has a whole hour only once it has run that long.
  const firstMs = view.series?.atMs?.[0] ?? state.snapshot.atMs;
  const partial = state.snapshot.atMs - firstMs < (SECONDS - 60) * 1000;
  return html`<h1 class="unseen">${t('page.statistics')}</h1>
    ${partial && view.series ? storedHour() : nothing}
    <section class="plots"><div class="bar"><h2>${partial ? t('plots.since', formatTime(firstMs)) : t('plots.hour')}</h2>
      ${choice('kind', t('plots.of'), [['frontend', t('frontends')], ['backend', t('backends')]], view.kind, kind => set({kind}))}</div>
      ${whenLoaded(view.series, series => html`<div class="four">${PLOTS.map(([key, format]) =>
        plot(t('plot.' + key), series.atMs, linesOf(series, key), format))}</div>`)}</section>
    ${visits(all)}
    <section><div class="bar">
      <label><span class="unseen">${t('filter')}</span><input type="search" placeholder=${t('filter')} .value=${view.filter} @input=${event => set({filter: event.target.value})}></label>
      ${choice('show', t('show'), [['all', t('show.all')], ['unwell', t('show.unwell')], ['servers', t('show.servers')], ['sums', t('show.sums')]], view.show, show => set({show}))}
      ${machines.length < 2 ? nothing : html`<label><span class="unseen">${t('machine')}</span><select @change=${event => set({machine: event.target.value})}>
        <option value="">${t('machines.all')}</option>${machines.map(name => html`<option ?selected=${name === view.machine}>${name}</option>`)}</select></label>`}
      <span class="faint end">${many('rows', rows.length)}</span>
      <button type="button" @click=${() => save('aplomb.csv', 'text/csv', csv(rows))}>${t('csv')}</button></div>
      <div class="wide tall" tabindex="0" role="region" aria-label=${t('page.statistics')}><table class="stats-table"><thead><tr>${COLUMNS.map(head)}</tr></thead><tbody>${rows.map(line)}</tbody></table></div></section>`;
}

/** Renders the visits of each HTTP backend, summed over the load balancers, busiest first. */
function visits(rows) {
  const byName = Map.groupBy(rows.filter(row => row.kind === 'backend' && row.visits > 0), row => row.name);
  const sum = (parts, read) => parts.reduce((total, part) => total + read(part), 0);
  const applications = [...byName].map(([name, parts]) => ({name, visits: sum(parts, part => part.visits), requests: sum(parts, part => part.traffic.requests)}));
  if (applications.length === 0) return nothing;
  return html`<section class="visits"><h2>${t('visits.title')}</h2><p class="faint">${t('visits.what')}</p>
    <div class="wide"><table><thead><tr><th scope="col">${t('visits.application')}</th><th scope="col" class="n">${t('visits.count')}</th>
      <th scope="col" class="n">${t('column.requests')}</th><th scope="col" class="n">${t('visits.depth')}</th></tr></thead>
      <tbody>${applications.sort((a, b) => b.visits - a.visits).map(one => html`<tr><th scope="row">${one.name}</th><td class="n">${count(one.visits)}</td>
        <td class="n">${count(one.requests)}</td><td class="n">${number(one.requests / one.visits, 1)}</td></tr>`)}</tbody></table></div></section>`;
}

function set(members) {
  Object.assign(view, members);
  redraw();
}

function refresh() {
  if (Date.now() - requestedMs < REFRESH_MS) return;
  requestedMs = Date.now();
  callApi('GET', `/statistics?seconds=${SECONDS}`).then(series => set({series}), failure => set({series: failure}));
}

function rowsOf(snapshot) {
  return snapshot.machines.filter(machine => machine.reachable).flatMap(machine => machine.proxies.flatMap(proxy => [
    ...proxy.frontends.map(part => ({...part, machine: machine.name, kind: 'frontend', state: part.status === 'OPEN' ? 'up' : 'failing'})),
    ...proxy.backends.flatMap(part => [
      {...part, machine: machine.name, kind: 'backend', state: part.status === 'DOWN' ? 'down' : 'up'},
      ...part.servers.map(server => ({...server, name: `${part.name}/${server.name}`, what: ['server', part.name, server.name], machine: machine.name, kind: 'server', state: serverState(server.status)})),
    ]),
  ]));
}

function shown(row) {
  const kinds = {all: true, unwell: row.state !== 'up', servers: row.kind === 'server', sums: row.kind !== 'server'};
  const searchText = `${row.name} ${row.machine} ${row.status} ${row.address ?? ''}`.toLowerCase();
  return kinds[view.show] && (view.machine === '' || view.machine === row.machine) && searchText.includes(view.filter.trim().toLowerCase());
}

function sorted(rows) {
  const column = COLUMNS.find(([key]) => key === view.sort);
  if (!column) return rows;
  const read = column[1];
  const order = (a, b) => (typeof read(a) === 'string' ? String(read(a)).localeCompare(read(b), undefined, {numeric: true}) : read(a) - read(b));
  return rows.toSorted((a, b) => (view.down ? order(b, a) : order(a, b)));
}

function head([key, , format]) {
  const mine = view.sort === key;
  // Numeric columns cycle through descending, ascending and configuration order.
  const press = () => set(!mine ? {sort: key, down: Boolean(format)} : view.down === Boolean(format) ? {down: !view.down} : {sort: '', down: false});
  return html`<th scope="col" class=${format ? 'n' : ''} aria-sort=${mine ? (view.down ? 'descending' : 'ascending') : nothing}>
    <button type="button" class="name" title=${t('column.' + key + '.what')} @click=${press}>${t('column.' + key)}${mine ? (view.down ? ' ↓' : ' ↑') : ''}</button></th>`;
}

function line(row) {
  return html`<tr class="${row.kind} ${row.state}">${COLUMNS.map(([key, read, format]) => {
    if (key === 'name') {
      return html`<th scope="row">${row.what ? html`<button type="button" class="name" @click=${() => open(row.what)}>${row.name}</button>` : row.name}
        <span class="faint">${row.kind === 'server' ? row.machine : `${t(row.kind)}, ${row.machine}`}</span></th>`;
    }
    if (key === 'status') return html`<td title=${row.check ?? ''}>${mark(row.state)} ${row.status}</td>`;
    const value = read(row);
    return html`<td class="n ${value > 0 ? '' : 'faint'} ${key.endsWith('rrors') && key !== 'clientErrors' && value > 0 ? 'trouble' : ''}">${value ? format(value) : value === 0 ? '0' : ''}</td>`;
  })}</tr>`;
}

function csv(rows) {
  const quoted = value => (/[",\n]/.test(value) ? `"${String(value).replaceAll('"', '""')}"` : value);
  const table = rows.map(row => [row.machine, row.kind, ...COLUMNS.map(([, read]) => quoted(read(row)))]);
  return [['machine', 'kind', ...COLUMNS.map(([key]) => key)], ...table].map(cells => cells.join(',')).join('\r\n') + '\r\n';
}

/** Returns the busiest series, summed over machines, plus one series for all others. */
function linesOf(series, key) {
  const byName = new Map();
  for (const one of series.series.filter(part => part.kind === view.kind)) {
    const sum = byName.get(one.name) ?? new Array(series.atMs.length).fill(null);
    one[key].forEach((value, index) => {
      if (value !== null) sum[index] = (sum[index] ?? 0) + value;
    });
    byName.set(one.name, sum);
  }
  const total = values => values.reduce((sum, value) => sum + (value ?? 0), 0);
  const lines = [...byName].map(([name, values]) => ({name, values})).sort((a, b) => total(b.values) - total(a.values));
  const rest = lines.slice(MAX_LINES);
  if (rest.length === 0) return lines;
  const others = series.atMs.map((_, index) => rest.reduce((sum, one) => sum + (one.values[index] ?? 0), 0));
  return [...lines.slice(0, MAX_LINES), {name: many('plots.others', rest.length), values: others}];
}
