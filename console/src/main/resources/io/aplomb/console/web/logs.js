// The latest log lines of a machine's processes.

import {html} from './lib/lit-html.js';
import {callApi, path} from './api.js';
import {whenLoaded} from './parts.js';
import {redraw, state} from './store.js';
import {many, t} from './messages.js';

const LINES = 500;
const REFRESH_MS = 2_000;

const view = {machine: '', response: null, filter: '', follow: true, timer: 0};

/** Renders the page. */
export function logsPage() {
  const names = state.snapshot.machines.map(machine => machine.name);
  const selected = names.includes(state.rest[0]) ? state.rest[0] : names[0];
  if (selected !== view.machine) {
    Object.assign(view, {machine: selected, response: null});
    refresh();
  }
  const lines = (view.response?.lines ?? []).filter(line => line.toLowerCase().includes(view.filter.trim().toLowerCase()));
  return html`<h1 class="unseen">${t('page.logs')}</h1><div class="bar">
    <label>${t('machine')} <select @change=${event => (location.hash = '#' + path('logs', event.target.value))}>${names.map(name => html`<option ?selected=${name === selected}>${name}</option>`)}</select></label>
    <label><span class="unseen">${t('filter')}</span><input type="search" placeholder=${t('filter')} .value=${view.filter} @input=${event => set({filter: event.target.value})}></label>
    <label><input type="checkbox" .checked=${view.follow} @change=${event => set({follow: event.target.checked})}> ${t('logs.follow')}</label>
    <span class="faint end">${many('logs.lines', lines.length)}</span></div>
    ${whenLoaded(view.response, () => html`<pre class="log" tabindex="0" role="region" aria-label=${t('page.logs')}>${lines.toReversed().map(line => html`<span class=${severityClass(line)}>${line}
</span>`)}</pre>`)}`;
}

function set(members) {
  Object.assign(view, members);
  redraw();
}

function severityClass(line) {
  return /\b(ERROR|ALERT|EMERG|FATAL)\b/.test(line) ? 'down' : /\bWARN(ING)?\b/.test(line) ? 'failing' : '';
}

async function refresh() {
  clearTimeout(view.timer);
  const machine = view.machine;
  const response = await callApi('GET', `${path('logs', machine)}?lines=${LINES}`).catch(failure => failure);
  if (machine !== view.machine) return;
  set({response});
  scheduleRefresh();
}

function scheduleRefresh() {
  view.timer = setTimeout(() => {
    if (state.page !== 'logs') view.machine = ''; // restart when the user returns to this page
    else if (view.follow && !document.hidden) refresh();
    else scheduleRefresh();
  }, REFRESH_MS);
}
