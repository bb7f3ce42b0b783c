// The applications of a platform file: releases, instances, workers, jobs and latest output.

import {html, nothing} from './lib/lit-html.js';
import {callApi, path} from './api.js';
import {applicationCommands, rollbackCommand} from './commands.js';
import {tag, when, whenLoaded} from './parts.js';
import {may, redraw, state} from './store.js';
import {failureText, t} from './messages.js';

const LINES = 50;
const FOUND_LINES = 500;
const REFRESH_MS = 3_000;

const view = {started: false, response: null, logs: new Map(), searches: new Map()};

/** Renders the page. */
export function applicationsPage() {
  if (!view.started) {
    Object.assign(view, {started: true, response: null, logs: new Map(), searches: new Map()});
    refresh();
  }
  return html`<h1 class="unseen">${t('page.applications')}</h1>${whenLoaded(view.response, ({applications}) =>
    applications.length === 0 ? html`<p class="faint">${t('application.none')}</p>` : applications.map(application))}`;
}

function application(one) {
  // A resource's name is that of its application, a separator, and that of the part.
  const part = ({id}) => id.slice(one.name.length + 1).replace(/^(worker|job)-/, '');
  return html`<section><div class="bar"><h2>${one.name}</h2><span class="end"></span>${applicationCommands(one)}</div>
    <p>${one.release === 0 ? t('application.rollout') : html`${t('application.release', one.release)}, ${when(one.releasedAtMs)}`}
      ${one.maintenance ? tag('aside', t('application.maintenance')) : nothing}</p>
    ${table([t('application.instance'), t('machine.state'), t('machine')], one.instances.map(each => [part(each), ...process(each)]))}
    ${table([t('application.worker'), t('machine.state'), t('machine')], one.workers.map(each => [part(each), ...process(each)]))}
    ${table([t('application.job'), t('application.result'), t('application.last.run'), t('machine'), t('application.missed')],
    one.jobs.map(job => [part(job), result(job), time(job.startedAtMs), job.machine, time(job.missedAtMs)]))}
    <h3>${t('releases')}</h3><ul class="releases">${one.releases.map(each => release(one, each))}</ul>
    ${may('operator') ? html`${searchForm(one.name)}${whenLoaded(view.logs.get(one.name), ({lines}) => log(one.name, lines))}` : nothing}</section>`;
}

function release(application, {number, atMs, author, commit, failure}) {
  const inUse = number === application.release;
  return html`<li><div>${failure ? tag('down', t('release.failed')) : html`<strong>${t('application.release', number)}</strong>`}
    <span class="faint">${when(atMs)}${author ? ', ' + t('release.by', author) : ''}</span>
    <p>${commit}</p>${failure ? html`<p class="faint" lang="en">${failure}</p>` : nothing}</div>
    ${failure ? nothing : inUse ? tag('up', t('release.current')) : rollbackCommand(application.name, number)}</li>`;
}

function table(titles, rows) {
  return rows.length === 0 ? nothing : html`<div class="wide"><table class="parts">
    <thead><tr>${titles.map(title => html`<th scope="col">${title}</th>`)}</tr></thead>
    <tbody>${rows.map(([name, ...cells]) => html`<tr><th scope="row">${name}</th>${cells.map(cell => html`<td>${cell}</td>`)}</tr>`)}</tbody></table></div>`;
}

function process({nodes, role, trouble}) {
  const status = role === 'Started' ? tag('up', t('application.running')) : tag(trouble ? 'down' : 'idle', t('application.stopped'));
  return [html`${status} <span class="faint">${failureText(trouble)}</span>`, nodes.join(', ')];
}

function result({startedAtMs, running, failure}) {
  if (startedAtMs === 0) return nothing;
  if (running) return tag('idle', t('application.running'));
  return failure ? tag('down', failureText(failure)) : tag('up', t('application.succeeded'));
}

function time(ms) {
  return ms === 0 ? t('application.never') : when(ms);
}

function searchForm(name) {
  const field = (key, input) => html`<label class="field">${t('search.' + key)}${input}</label>`;
  return html`<form class="bar search" @submit=${event => search(name, event)}>
    ${field('text', html`<input name="text" type="search">`)}
    ${field('since', html`<input name="since" type="datetime-local">`)}
    ${field('until', html`<input name="until" type="datetime-local">`)}
    ${field('status', html`<input name="status" size="5" pattern="[1-5]([0-9]{2}|xx)" placeholder="5xx">`)}
    ${field('slower', html`<input name="slower" type="number" min="1" max="9999999">`)}
    <button>${t('search')}</button></form>`;
}

/** The result of a search stays until the next one. An empty form returns to the latest output. */
async function search(name, event) {
  event.preventDefault();
  const age = time => Math.max(1, Math.round((Date.now() - new Date(time)) / 1000)) + 's';
  const encode = {since: age, until: age, status: status => status.replaceAll('x', '')};
  const query = new URLSearchParams([...new FormData(event.target)].filter(([, value]) => value !== '').map(([key, value]) => [key, encode[key]?.(value) ?? value]));
  view.searches.set(name, query.toString());
  view.logs.delete(name);
  redraw();
  await read(name);
}

async function read(name) {
  const query = view.searches.get(name) ?? '';
  const response = await callApi('GET', `${path('applications', name, 'logs')}?${query ? `${query}&lines=${FOUND_LINES}` : 'lines=' + LINES}`).catch(failure => failure);
  if (query === (view.searches.get(name) ?? '')) view.logs.set(name, response);
  redraw();
}

function log(name, lines) {
  return lines.length === 0 ? html`<p class="faint">${t('search.none')}</p>`
    : html`<pre class="log" tabindex="0" role="region" aria-label=${t('application.log', name)}>${lines.toReversed().join('\n')}</pre>`;
}

async function refresh() {
  if (state.page !== 'applications' || state.session === null) {
    view.started = false; // restart when the user returns to this page
    return;
  }
  if (!document.hidden || view.response === null) {
    view.response = await callApi('GET', '/applications').catch(failure => failure);
    redraw();
    for (const {name} of (may('operator') && view.response.applications) || []) {
      if (!view.searches.get(name)) await read(name);
    }
  }
  setTimeout(refresh, REFRESH_MS);
}
