// The configuration editor: view, edit, validate, compare, apply and roll back.

import {html, nothing} from './lib/lit-html.js';
import {callApi, path} from './api.js';
import {confirm} from './dialog.js';
import {difference} from './diff.js';
import {mark, whenLoaded, when} from './parts.js';
import {isDue, isPlatform, may, redraw, state} from './store.js';
import {t} from './messages.js';

const FULL_VERSIONS = 12;
const REFRESH_MS = 5_000;
const GENERATED = ['haproxy.cfg', 'default.vcl']; // on a platform; the API refuses to change them

// State of the open document: its active text, the user's draft, the version from which that was made, and the last check result.
const view = {documents: null, open: '', text: null, draft: '', seen: 0, versions: null, outcome: null, checking: false};
const drafts = new Map(); // those of the other documents

addEventListener('beforeunload', event => {
  if (state.session && (isChanged() || drafts.size > 0)) event.preventDefault();
});

function isChanged() {
  return typeof view.text === 'string' && view.draft !== view.text;
}

function isGenerated(document) {
  return isPlatform() && GENERATED.includes(document.name.name);
}

/** Renders the page. */
export function configurationPage() {
  if (isDue(view, REFRESH_MS)) follow();
  const selected = state.rest.join('/');
  if (Array.isArray(view.documents) && selected !== '' && selected !== view.open) openDocument(selected);
  return html`<h1 class="unseen">${t('page.configuration')}</h1>${whenLoaded(view.documents, documents => html`<div class="config-layout">
    <nav aria-label=${t('documents')}>${byName(documents).map(([name, some]) => html`<h2>${name}</h2><ul>${some.map(one => {
      const key = keyOf(one);
      return html`<li><a href="#${path('configuration', one.name.machine, one.name.name)}" aria-current=${key === view.open ? 'true' : nothing}>${one.name.machine}</a>
        <span class="faint">${when(one.current.atMs)}</span></li>`;
    })}</ul>`)}</nav>
    ${selected === '' ? html`<p class="faint">${t('documents.choose')}</p>` : editor(documents.find(one => keyOf(one) === view.open))}</div>`)}`;
}

function keyOf(document) {
  return `${document.name.machine}/${document.name.name}`;
}

function byName(documents) {
  return [...Map.groupBy(documents.toSorted((a, b) => a.name.machine.localeCompare(b.name.machine, 'en', {numeric: true})), one => one.name.name)];
}

async function load() {
  view.documents = await callApi('GET', '/configurations').catch(failure => (Array.isArray(view.documents) ? view.documents : failure));
  redraw();
}

/** Shows another user's change, unless there is a draft. That keeps its version, so it cannot overwrite the change. */
async function follow() {
  await load();
  const open = view.text !== null && view.documents.find(one => keyOf(one) === view.open);
  if (open && open.current.number !== view.seen && !isChanged()) await openDocument(view.open);
}

async function openDocument(key) {
  if (isChanged() && key !== view.open) drafts.set(view.open, {draft: view.draft, seen: view.seen});
  Object.assign(view, {open: key, text: null, versions: null, outcome: null});
  const document = view.documents.find(one => keyOf(one) === key);
  if (!document) return;
  const url = urlOf(document);
  const [text, versions] = await Promise.all([
    may('operator') ? callApi('GET', url).then(response => response.text, failure => failure) : new Error(t('documents.operators')),
    callApi('GET', url + '/versions').catch(failure => failure),
  ]);
  if (view.open !== key) return; // another document was opened in the meantime
  Object.assign(view, {text, draft: typeof text === 'string' ? text : '', seen: document.current.number, versions}, drafts.get(key));
  drafts.delete(key);
  redraw();
}

function urlOf(document) {
  return path('configurations', document.name.machine, document.name.name);
}

function editor(document) {
  if (!document) return html`<p>${t('documents.none')}</p>`;
  return html`<section class="editor"><div class="bar"><h2>${document.name.name} <span class="faint">${t('on', document.name.machine)}</span></h2>
    ${isChanged() ? html`<span class="tag failing">${mark('failing')}${t('draft')}</span>` : nothing}</div>
    ${whenLoaded(view.text, () => isGenerated(document) ? html`<p class="notice">${t('documents.generated')}</p>${textEditor(false)}` : html`${textEditor(true)}${checkResult()}
      <div class="bar sticky"><button type="button" aria-disabled=${view.checking} @click=${() => check(document)}>${t('check')}</button>
        ${may('admin') ? html`<button type="button" class="primary" ?disabled=${view.draft === view.text} @click=${() => apply(document)}>${t('apply')}</button>` : nothing}
        <button type="button" class="quiet" ?disabled=${view.draft === view.text} @click=${() => edit(view.text)}>${t('discard')}</button></div>`)}
    <h2>${t('history')}</h2>${whenLoaded(view.versions, versions => history(document, versions))}</section>`;
}

function textEditor(editable) {
  const lines = view.draft.split('\n');
  const wrong = new Set(errorLines());
  return html`<div class="code-editor"><ol aria-hidden="true">${lines.map((_, index) => html`<li class=${wrong.has(index + 1) ? 'wrong' : ''}>${index + 1}</li>`)}</ol>
    <textarea id="draft" aria-label=${t('text')} spellcheck="false" autocapitalize="off" wrap="off" rows=${lines.length} ?readonly=${!editable}
      aria-describedby=${editable ? 'check-result' : nothing} aria-invalid=${wrong.size > 0} .value=${view.draft} @input=${event => edit(event.target.value)}></textarea></div>`;
}

function edit(draft) {
  Object.assign(view, {draft, outcome: null});
  redraw();
}

/** Returns the line numbers that the last check mentions: haproxy.cfg:12:5, or line 12. */
function errorLines() {
  if (view.outcome === null || view.outcome.done) return [];
  return view.outcome.text.split('\n').map(lineOf).filter(Boolean);
}

function lineOf(text) {
  const found = /[\w/.-]*[a-z][\w/.-]*:(\d+)\b|\blin?e (\d+)|\bligne (\d+)/i.exec(text);
  return found ? Number(found[1] ?? found[2] ?? found[3]) : 0;
}

function checkResult() {
  const outcome = view.outcome;
  return html`<div id="check-result" role="status">${outcome === null ? nothing : html`<div class="notice ${outcome.done ? '' : 'down'}">${mark(outcome.done ? 'up' : 'down')}
    <ul>${outcome.text.split('\n').filter(Boolean).map(text => html`<li>${text} ${!outcome.done && lineOf(text) ? html`
      <button type="button" class="quiet" @click=${() => select(lineOf(text))}>${t('to.line', lineOf(text))}</button>` : nothing}</li>`)}</ul></div>`}</div>`;
}

function select(line) {
  const area = document.getElementById('draft');
  const before = view.draft.split('\n').slice(0, line - 1).join('\n').length + (line > 1 ? 1 : 0);
  area.focus();
  area.setSelectionRange(before, before + view.draft.split('\n')[line - 1].length);
  area.previousElementSibling.children[line - 1]?.scrollIntoView({block: 'center'});
}

async function check(document) {
  view.checking = true;
  redraw();
  const refused = failure => ({done: false, text: [failure.message, failure.advice].filter(Boolean).join('\n')});
  view.outcome = await callApi('POST', urlOf(document) + '/check', {text: view.draft}).catch(refused);
  view.checking = false;
  redraw();
  return view.outcome.done;
}

async function apply(document) {
  if (!(await check(document))) return;
  const text = view.draft;
  confirmChange(document, t('apply.ask', document.name.name), t('apply'), view.text, text, values => callApi('PUT', urlOf(document), {text, ...values}));
}

async function rollBack(document, version) {
  const {text} = await callApi('GET', `${urlOf(document)}?version=${version.number}`);
  confirmChange(document, t('roll-back.ask', document.name.name, version.number), t('roll-back'), view.text, text,
    values => callApi('POST', urlOf(document) + '/roll-back', {version: version.number, ...values}));
}

/** Asks for confirmation before applying a text: shows the diff, and asks for further machines and a reason. */
function confirmChange(document, title, verb, before, after, run) {
  const others = view.documents.filter(one => one.name.name === document.name.name && one !== document);
  const {seen} = view;
  confirm({
    title, verb,
    consequences: [t('apply.what')],
    fields: () => html`${differences(before, after)}
      ${others.length === 0 ? nothing : html`<fieldset class="also"><legend>${t('apply.also')}</legend>${others.map(one => html`
        <label><input type="checkbox" name="alsoOn" value=${one.name.machine}> ${one.name.machine}</label>`)}</fieldset>`}
      <label class="field">${t('why')}<input name="why" maxlength="200" data-first placeholder=${t('why.example')}></label>`,
    run: values => run({seen, why: values.get('why'), alsoOn: values.getAll('alsoOn')}),
    then: async () => {
      await load();
      await openDocument(view.open);
    },
  });
}

function differences(before, after) {
  const lines = difference(before, after);
  if (lines.length === 0) return html`<p>${t('diff.none')}</p>`;
  const labels = {'+': t('diff.new'), '-': t('diff.old'), ' ': ''};
  return html`<div class="wide diff wider" tabindex="0" role="region" aria-label=${t('diff')}><table><tbody>${lines.map(line => (line === null
    ? html`<tr class="gap"><td colspan="3">⋯</td></tr>`
    : html`<tr class=${{'+': 'new', '-': 'old', ' ': ''}[line.how]}><td class="n">${line.line}</td><td><span aria-hidden="true">${line.how}</span><span class="unseen">${labels[line.how]}</span></td><td><code>${line.text}</code></td></tr>`))}</tbody></table></div>`;
}

function history(document, versions) {
  const row = version => html`<tr><th scope="row">${version.number}</th><td>${when(version.atMs)}</td><td>${version.author || html`<span class="faint">${t('history.file')}</span>`}</td><td>${version.why}</td>
    <td class="n">${version.number === document.current.number ? html`<span class="tag up">${mark('up')}${t('history.now')}</span>`
      : may('admin') && !isGenerated(document) ? html`<button type="button" class="quiet" @click=${() => rollBack(document, version)}>${t('roll-back.to')}<span class="unseen"> ${version.number}</span></button>` : nothing}</td></tr>`;
  return html`<div class="wide"><table class="versions"><thead><tr><th scope="col">${t('version')}</th><th scope="col">${t('time')}</th><th scope="col">${t('who')}</th><th scope="col">${t('why')}</th><th></th></tr></thead>
    <tbody>${versions.slice(0, FULL_VERSIONS).map(row)}</tbody></table></div>
    ${versions.length <= FULL_VERSIONS ? nothing : html`<details><summary>${t('history.older')}</summary><div class="wide"><table class="versions"><tbody>${versions.slice(FULL_VERSIONS).map(row)}</tbody></table></div></details>`}`;
}
