// The doctor's findings for every machine, with their fixes.

import {html, nothing} from './lib/lit-html.js';
import {callApi} from './api.js';
import {mark, whenLoaded} from './parts.js';
import {isDue, redraw} from './store.js';
import {language, many, t} from './messages.js';

const POLL_MS = 3_000;
const REFRESH_MS = 30_000; // an examination writes to the disks
const SHAPES = {error: 'down', warning: 'failing', advice: 'idle'};

const view = {response: null, language: '', settled: false, copied: ''};

/** Renders the page. */
export function findingsPage() {
  if (view.language !== language) refresh();
  if (isDue(view, view.settled ? REFRESH_MS : POLL_MS)) read();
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

function refresh() {
  Object.assign(view, {language, response: null, loadedMs: undefined});
  redraw();
}

/** Examining a machine takes seconds and the console returns cached results, so the first answer is never the last. */
async function read() {
  const [asked, first] = [language, view.response === null];
  const response = await callApi('GET', '/findings?language=' + asked).catch(failure => failure);
  if (asked !== language) return;
  Object.assign(view, {response, settled: !first && Array.isArray(response) && !response.some(one => one.id === 'machine-busy')});
  redraw();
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
