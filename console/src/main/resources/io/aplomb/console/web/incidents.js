// The incidents page, with the phases of each incident as bars and a post-mortem export.

import {html, nothing} from './lib/lit-html.js';
import {callApi} from './api.js';
import {duration} from './format.js';
import {choice, mark, whenLoaded, save, when} from './parts.js';
import {change, isDue, redraw, state} from './store.js';
import {known, language, many, t} from './messages.js';

const SPANS = ['24h', '7d', '30d'];
const FULL_INCIDENTS = 20; // a flapping server can produce hundreds overnight
const REFRESH_MS = 10_000; // the effect on clients is known only some time after an incident
const view = {since: '24h', response: null, all: false};

/** Renders the page. */
export function incidentsPage() {
  if (isDue(view, REFRESH_MS)) refresh();
  const incidents = view.response instanceof Error ? view.response : state.incidents;
  return html`<div class="bar"><h1>${t('page.incidents')}</h1>
    ${choice('since', t('span'), SPANS.map(span => [span, t('span.' + span)]), view.since, choose)}</div>
    ${whenLoaded(incidents, all => (all.length === 0 ? html`<p>${mark('up')} ${t('incidents.none')}</p>` : html`
      ${(view.all ? all : all.slice(0, FULL_INCIDENTS)).map(incident)}
      ${view.all || all.length <= FULL_INCIDENTS ? nothing : html`<p><button type="button" @click=${showAll}>${many('incidents.older', all.length - FULL_INCIDENTS)}</button></p>`}`))}`;
}

function showAll() {
  view.all = true;
  redraw();
}

function choose(since) {
  Object.assign(view, {since, all: false});
  refresh();
}

async function refresh() {
  const {since} = view;
  const response = await callApi('GET', '/timeline?since=' + since).catch(failure => failure);
  if (since !== view.since) return;
  view.response = response;
  change(response instanceof Error ? {} : {incidents: response});
}

/** Returns an event's description in the user's language, or its raw fields if it has none. */
function sentence(event) {
  return event.says?.[language] ?? [event.kind, event.subject, event.text].filter(Boolean).join(' ');
}

function incident(one) {
  const id = 'i' + Date.parse(one.begin);
  const totalMs = Math.max(1, ...one.phases.map(phase => phase.atMs));
  const title = one.title?.[language] ?? (one.outageMs === undefined ? '' : duration(one.outageMs));
  return html`<article class="incident" id=${id} aria-labelledby=${id + 't'}>
    <header class="bar"><h2 id=${id + 't'}>${mark(one.orderly ? 'aside' : one.goesOn ? 'down' : 'failing')} ${t(one.orderly ? 'incident.orderly' : 'incident')}, ${when(Date.parse(one.begin), true)}${title ? html`: ${title}` : nothing}</h2>
      <button type="button" class="quiet end" @click=${() => savePostMortem(id, one)}>${t('incident.save')}</button></header>
    ${one.summary ? html`<ul class="summary">${(one.summary[language] ?? []).map(text => html`<li>${text}</li>`)}</ul>` : nothing}
    <div class="wide"><table class="phases"><thead><tr><th scope="col" class="n">${t('time')}</th><th scope="col">${t('phase')}</th><th scope="col" class="n">${t('phase.cost')}</th>
      <th scope="col" class="track"><span class="unseen">${t('phase.bar')}</span></th><th scope="col">${t('phase.what')}</th></tr></thead>
      <tbody>${one.phases.map(phase => html`<tr class=${phase.phase}><td class="n">+${duration(phase.atMs)}</td><th scope="row">${known('phase.', phase.phase)}</th>
        <td class="n">${phase.costMs > 0 ? duration(phase.costMs) : ''}</td><td class="track">${bar(phase, totalMs)}</td><td>${sentence(phase)}</td></tr>`)}</tbody></table></div>
    ${one.events.length === 0 ? nothing : html`<details><summary>${t('incident.events')}</summary><div class="wide"><table><thead><tr><th scope="col" class="n">${t('time')}</th><th scope="col">${t('machine')}</th>
      <th scope="col">${t('process')}</th><th scope="col">${t('phase.what')}</th></tr></thead><tbody>${one.events.map(event => html`<tr><td class="n">${event.atMs < 0 ? '−' : '+'}${duration(Math.abs(event.atMs))}</td>
      <td>${event.node}</td><td>${event.component}</td><td>${sentence(event)}</td></tr>`)}</tbody></table></div></details>`}</article>`;
}

/** Renders a bar that places a phase within the incident; the preceding columns give the same values as numbers. */
function bar(phase, totalMs) {
  const from = (100 * (phase.atMs - phase.costMs)) / totalMs;
  const width = (100 * phase.costMs) / totalMs;
  return html`<svg viewBox="0 0 100 10" preserveAspectRatio="none" aria-hidden="true"><rect class="whole" y="4.5" width="100" height="1"/>
    <rect x=${Math.min(from, 99.4)} width=${Math.max(width, 0.6)} height="10"/></svg>`;
}

/** Saves a self-contained post-mortem page with editable sections. */
async function savePostMortem(id, one) {
  const article = document.getElementById(id).cloneNode(true);
  article.querySelectorAll('button').forEach(button => button.remove());
  article.querySelectorAll('details').forEach(details => details.setAttribute('open', ''));
  const style = await (await fetch('style.css')).text();
  const sections = ['why', 'well', 'next'].map(part => `<h2>${t('postmortem.' + part)}</h2>\n<p contenteditable>…</p>`).join('\n');
  const name = `${state.snapshot.name}-${one.begin.slice(0, 16).replaceAll(':', '-')}`;
  const shell = document.createElement('p');
  shell.textContent = name;
  save(`${name}.html`, 'text/html', `<!DOCTYPE html>\n<html lang="${language}">\n<meta charset="utf-8">\n<title>${shell.innerHTML}</title>\n<style>${style}</style>\n<main class="incidents">\n${article.outerHTML.replaceAll(/<!--.*?-->/g, '')}\n${sections}\n</main>\n</html>\n`);
}
