// The doctor's findings for every machine, with their fixes.

import {html, nothing} from './lib/lit-html.js';
import {callApi} from './api.js';
import {mark, whenLoaded} from './parts.js';
import {redraw, state} from './store.js';
import {many, t} from './messages.js';

const POLL_MS = 3_000;
const SHAPES = {error: 'down', warning: 'failing', advice: 'idle'};

const view = {response: null, requested: false, copied: ''};

/** Renders the page. */
export function findingsPage() {
  if (!view.requested) refresh();
  return html`<div class="bar"><h1>${t('page.findings')}</h1><button type="button" class="end" @click=${refresh}>${t('findings.again')}</button></div>
    ${whenLoaded(view.response, findings => {
      const fine = findings.filter(one => one.severity === 'fine');
      const severities = Object.keys(SHAPES).filter(severity => findings.some(one => one.severity === severity));
      return html`${severities.length === 0 ? html`<p>${mark('up')} ${t('findings.none')}</p>` : nothing}
        ${severities.map(severity => html`<section><h2>${t('findings.' + severity)}</h2>${findings.filter(one => one.severity === severity).map(finding)}</section>`)}
        ${fine.length === 0 ? nothing : html`<details class="more"><summary>${mark('up')}${many('findings.fine', fine.length)}</summary>
          <ul>${fine.map(one => html`<li>${one.machine}: ${one.title}</li>`)}</ul></details>`}`;
    })}`;
}

async function refresh() {
  Object.assign(view, {requested: true, response: null});
  redraw();
  await read(true);
}

/** Examining a machine takes seconds and the console returns cached results, so poll until all are done. */
async function read(first) {
  view.response = await callApi('GET', '/findings').catch(failure => failure);
  redraw();
  const busy = Array.isArray(view.response) && view.response.some(one => one.id === 'machine-busy');
  if (first || busy) setTimeout(() => (state.page === 'findings' ? read(false) : Object.assign(view, {requested: false})), POLL_MS);
}

function finding(one) {
  const key = one.machine + one.id;
  const copy = async () => {
    await navigator.clipboard.writeText(one.fix);
    view.copied = key;
    redraw();
  };
  return html`<article class="finding">${mark(SHAPES[one.severity])}<div><h3>${one.machine}: ${one.title}</h3>${one.detail ? html`<p class="lines">${one.detail}</p>` : nothing}
    ${one.fix ? html`<div class="fix"><code>${one.fix}</code>${navigator.clipboard ? html`<button type="button" class="quiet" @click=${copy}>${t(view.copied === key ? 'copied' : 'copy')}</button>` : nothing}</div>` : nothing}</div></article>`;
}
