// The console's single modal dialog, used for details, confirmations and results.

import {html, nothing, render} from './lib/lit-html.js';
import {mark} from './parts.js';
import {t} from './messages.js';

let content = null;
let focusNext = false;

const element = () => document.getElementById('dialog');

/** Opens the dialog. The function is called again whenever the platform changes. */
export function show(renderer) {
  content = renderer;
  focusNext = true;
  drawDialog();
}

/** Closes the dialog. The browser restores the previous focus. */
export function close() {
  element().close();
}

/** Redraws the dialog if it is open. */
export function drawDialog() {
  const dialog = element();
  // The close event is asynchronous; until it fires, only show() may reopen the dialog.
  if (content === null || !(dialog.open || focusNext)) return;
  render(content(), dialog);
  if (!dialog.open) {
    dialog.onclose = closed;
    dialog.onclick = event => {
      if (event.target === dialog) close();
    };
    dialog.showModal();
  }
  if (focusNext) {
    focusNext = false;
    (dialog.querySelector('[data-first]') ?? dialog.querySelector('h2')).focus();
  }
}

function closed() {
  if (element().open) return;
  content = null;
  render(nothing, element());
}

/** Renders the dialog's header, body and footer. */
export function sheet(title, body, buttons = nothing) {
  return html`<header><h2 id="dialog-title" tabindex="-1">${title}</h2>
    <button class="quiet close" type="button" aria-label=${t('close')} title=${t('close')} @click=${close}>✕</button></header>
    <div class="body">${body}</div>${buttons === nothing ? nothing : html`<footer>${buttons}</footer>`}`;
}

/**
 * Asks for confirmation, runs an action and shows its result.
 *
 * Options: title; consequences: explanatory texts; verb: the button label; danger: whether the action may disrupt service;
 * fields: renders extra inputs; then: called on success;
 * run: takes the form's values and a function that shows lines of output, and returns a promise of an outcome,
 * whose member done is null if the result has not been seen.
 */
export function confirm(options) {
  let working = false;
  let refusal = '';
  let lines = [];
  const submit = async event => {
    event.preventDefault();
    if (working) return;
    working = true;
    const values = new FormData(event.target);
    drawDialog();
    let outcome;
    try {
      outcome = await options.run(values, latest => {
        lines = latest;
        drawDialog();
      });
    } catch (failure) {
      outcome = {done: failure.status === 0 || failure.status >= 500 ? null : false, text: [failure.message, failure.advice].filter(Boolean).join('\n')};
      // The user can correct the fields.
      if (options.fields && (failure.status === 400 || failure.status === 409)) {
        working = false;
        refusal = outcome.text;
        drawDialog();
        return;
      }
    }
    show(() => result(options, outcome));
    if (stateOf(outcome) === 'up') options.then?.(outcome);
  };
  show(() => html`<form @submit=${submit}>${sheet(options.title, html`
    ${options.consequences.filter(Boolean).map(text => html`<p>${text}</p>`)}
    ${options.fields?.() ?? nothing}${output(lines)}
    ${refusal ? html`<p role="alert" class="trouble lines">${mark('down')}${refusal}</p>` : nothing}`, html`
    <button type="button" ?data-first=${options.danger} @click=${close}>${t(working ? 'hide' : 'cancel')}</button>
    <button class=${options.danger ? 'danger' : 'primary'} ?data-first=${!options.danger && !options.fields} aria-disabled=${working}>
      ${working ? t('working') : options.verb}</button>`)}</form>`);
}

function stateOf(outcome) {
  return outcome?.done === null ? 'unknown' : outcome?.done === false ? 'down' : 'up';
}

function output(lines = []) {
  return lines.length === 0 ? nothing : html`<pre class="log output wider" lang="en">${lines.join('\n')}</pre>`;
}

function result(options, outcome) {
  const how = stateOf(outcome);
  return sheet(options.title, html`<div class="outcome ${how}" role="status">${mark(how)}
    <div><strong>${t('outcome.' + how)}</strong><p class="lines">${outcome?.text ?? ''}</p>${options.after?.(outcome) ?? nothing}</div></div>${output(outcome?.lines)}`,
  html`<button type="button" class="primary" data-first @click=${close}>${t('close')}</button>`);
}
