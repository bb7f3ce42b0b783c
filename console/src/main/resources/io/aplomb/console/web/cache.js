// The hit ratio and the counters of every cache.

import {html} from './lib/lit-html.js';
import {bytes, count, number} from './format.js';
import {state} from './store.js';
import {t} from './messages.js';

const COUNTERS = ['hits', 'staleHits', 'misses', 'passes', 'objects', 'evicted', 'invalidated', 'copied'];
const RECENT_MS = 60_000;

const samples = new Map(); // by machine and cache: the counters of the last minute, oldest first

/** Renders the page. */
export function cachePage() {
  const rows = state.snapshot.machines.filter(machine => machine.reachable).flatMap(machine => machine.proxies.flatMap(proxy =>
    proxy.caches.map(cache => ({...cache, machine: machine.name, key: `${machine.name}/${proxy.configuration}/${cache.name}`}))));
  return html`<div class="bar"><h1>${t('page.cache')}</h1></div>
    ${rows.length === 0 ? html`<p>${t('cache.none')}</p>` : html`<section>
      <div class="wide" tabindex="0" role="region" aria-label=${t('page.cache')}><table class="caches"><thead><tr>
        <th scope="col">${t('column.name')}</th>${['ratio', 'recent', ...COUNTERS, 'memory'].map(head)}</tr></thead>
        <tbody>${rows.map(line)}</tbody></table></div></section>`}`;
}

function head(key) {
  return html`<th scope="col" class="n" title=${t('cache.' + key + '.what')}>${t('cache.' + key)}</th>`;
}

function line(row) {
  const now = {atMs: Date.now(), answered: row.hits + row.staleHits, missed: row.misses};
  const before = remember(row.key, now);
  return html`<tr><th scope="row">${row.name} <span class="faint">${row.machine}</span></th>
    <td class="n"><strong>${ratio(now.answered, now.missed)}</strong></td>
    <td class="n">${ratio(now.answered - before.answered, now.missed - before.missed)}</td>
    ${COUNTERS.map(key => html`<td class="n ${row[key] > 0 ? '' : 'faint'}">${count(row[key])}</td>`)}
    <td class="n">${bytes(row.usedBytes)} / ${bytes(row.sizeBytes)}</td></tr>`;
}

/** Adds a sample and returns the oldest. Those with more hits are from before a restart. */
function remember(key, sample) {
  const kept = (samples.get(key) ?? []).filter(old => sample.atMs - old.atMs <= RECENT_MS && old.answered <= sample.answered);
  samples.set(key, [...kept, sample]);
  return kept[0] ?? sample;
}

function ratio(answered, missed) {
  const lookups = answered + Math.max(0, missed);
  return lookups === 0 ? '–' : number(100 * answered / lookups, 1) + '\u00a0%';
}
