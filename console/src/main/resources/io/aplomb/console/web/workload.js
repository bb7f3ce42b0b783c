// The dialog with a database server's slowest and most frequent statements, and its waits for locks.

import {html, nothing} from './lib/lit-html.js';
import {callApi, path} from './api.js';
import {drawDialog, sheet, show} from './dialog.js';
import {count, duration} from './format.js';
import {whenLoaded} from './parts.js';
import {may} from './store.js';
import {t} from './messages.js';

/** Renders the button that opens the dialog for the primary, or for a replica if the site has none. */
export function workloadButton(database) {
  const server = database.members.find(member => member.state === 'serving')
    ?? database.members.find(member => ['streaming', 'lagging'].includes(member.state));
  if (!may('operator') || database.engine === 'valkey' || !server) return nothing;
  return html`<button type="button" class="workload" @click=${() => open(database.name, server.node)}>${t('workload.open')}</button>`;
}

function open(database, node) {
  let response = null;
  const load = async () => {
    response = await callApi('GET', path('databases', database, 'workload', node)).catch(failure => failure);
    drawDialog();
  };
  show(() => sheet(t('workload.title', node), html`<div class="wider">${whenLoaded(response, workload)}</div>`,
    html`<button type="button" @click=${load}>${t('workload.refresh')}</button>`));
  load();
}

function workload({slowest, frequent, waits, note}) {
  return html`<h3>${t('workload.waits')}</h3>
    ${table([t('workload.waiting'), t('workload.duration'), t('workload.blockers')], waits.map(wait =>
      [session(wait.session), duration(wait.waitMs), wait.blockers.length === 0 ? t('workload.unknown') : wait.blockers.map(session)]))}
    ${note ? html`<p lang="en">${note}</p>` : [statements(t('workload.slowest'), slowest), statements(t('workload.frequent'), frequent)]}`;
}

function statements(title, all) {
  const titles = [t('workload.statement'), t('workload.database'), t('workload.mean'), t('workload.calls'), t('workload.total')];
  return html`<h3>${title}</h3>${table(titles, all.map(one =>
    [html`<code>${one.statement}</code>`, one.database, duration(one.totalMs / one.calls), count(one.calls), duration(one.totalMs)]))}`;
}

function session({id, user, idle, statement}) {
  return html`<p>${idle ? t('workload.idle', String(id), user) : t('workload.session', String(id), user)} <code>${statement}</code></p>`;
}

function table(titles, rows) {
  return rows.length === 0 ? html`<p class="faint">${t('workload.none')}</p>` : html`<div class="wide"><table class="statements">
    <thead><tr>${titles.map(title => html`<th scope="col">${title}</th>`)}</tr></thead>
    <tbody>${rows.map(cells => html`<tr>${cells.map(cell => html`<td>${cell}</td>`)}</tr>`)}</tbody></table></div>`;
}
