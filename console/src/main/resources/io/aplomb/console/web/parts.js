// Small components shared by several pages.

import {html, nothing, svg} from './lib/lit-html.js';
import {iso, formatTime} from './format.js';
import {known, t} from './messages.js';

// Each state has its own shape, so that none depends on colour.
const SHAPES = {
  up: svg`<circle cx="8" cy="8" r="4"/>`,
  idle: svg`<circle class="line" cx="8" cy="8" r="4"/>`,
  aside: svg`<path d="M5 3.5v9M11 3.5v9" class="line thick"/>`,
  unknown: svg`<path class="line" d="M5.2 6a2.8 2.8 0 1 1 4 2.6c-.9.4-1.2.8-1.2 1.7"/><circle cx="8" cy="13" r="1"/>`,
  failing: svg`<path d="M8 1.8 15 14H1z"/><path class="cut" d="M8 6v4M8 11.4v1.2"/>`,
  down: svg`<rect x="1" y="1" width="14" height="14" rx="2"/><path class="cut" d="m5 5 6 6M11 5l-6 6"/>`,
};

/** Renders a state's icon. The caption is for screen readers; omit it if adjacent text says the same. */
export function mark(state, caption = '') {
  return html`<svg class="mark ${state}" viewBox="0 0 16 16" aria-hidden="true">${SHAPES[state]}</svg>${
    caption === '' ? nothing : html`<span class="unseen">${caption}</span>`}`;
}

/** Renders a state as icon and text. */
export function tag(state, caption = t('state.' + state)) {
  return html`<span class="tag ${state}">${mark(state)}${caption}</span>`;
}

/** Returns a machine's status text: its node state, unless it is unreachable while the node is considered present. */
export function statusLabel({state, machine, node, maintained}) {
  if (maintained && ['STANDBY', 'OFFLINE'].includes(node?.state)) return t('node.state.MAINTENANCE');
  if (machine?.reachable === false && !['OFFLINE', 'UNCLEAN'].includes(node?.state)) return t('balancer.silent');
  if (node?.witness && state === 'up') return t('witness');
  return node ? known('node.state.', node.state) : t('state.' + state);
}

/** Renders a time, with the full date as a tooltip. */
export function when(ms, exact = false) {
  return html`<time datetime=${iso(ms)} title=${new Date(ms).toLocaleString(document.documentElement.lang, {dateStyle: 'full', timeStyle: 'long', hourCycle: 'h23'})}>${formatTime(ms, exact)}</time>`;
}

/** Renders a description list, omitting terms without a value. */
export function facts(...pairs) {
  return html`<dl class="facts">${pairs.filter(([, value]) => value !== '' && value !== null && value !== undefined)
    .map(([term, value]) => html`<div><dt>${term}</dt><dd>${value}</dd></div>`)}</dl>`;
}

/** Renders a response, a loading indicator while it is pending, or the error if it failed. */
export function whenLoaded(response, show) {
  if (response === undefined || response === null) return html`<p class="faint waiting">${t('waiting')}</p>`;
  if (response instanceof Error) {
    return html`<div class="notice down" role="alert">${mark('down')}<p><strong>${response.message}</strong> ${response.advice ?? ''}</p></div>`;
  }
  return show(response);
}

/** Renders radio buttons as a segmented control. */
export function choice(name, label, options, chosen, choose) {
  return html`<fieldset class="choice"><legend class="unseen">${label}</legend>${options.map(([value, text]) => html`
    <label><input type="radio" name=${name} .value=${String(value)} .checked=${value === chosen} @change=${() => choose(value)}><span>${text}</span></label>`)}</fieldset>`;
}

/** Offers a file for download. */
export function save(name, type, text) {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob([text], {type}));
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 10_000);
}
