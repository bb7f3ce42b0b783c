// The two sites on the platform page: which has the ticket, and the lag of each copy.

import {html, nothing} from './lib/lit-html.js';
import {number} from './format.js';
import {tag} from './parts.js';
import {known, t} from './messages.js';

/** The age from which the other site's report no longer shows its state. */
const SILENT_MS = 5000;

/** Renders a table for the sites, and one for the copies. */
export function sites(site) {
  if (!site) return nothing;
  const silent = isSilent(site);
  return html`<section class="sites"><h2>${t('site.title')}</h2>
    <div class="wide"><table><thead><tr><th scope="col">${t('site.name')}</th><th scope="col">${t('machine.state')}</th></tr></thead>
      <tbody>${row(site, site.name, step(site.step))}${row(site, site.peer, silent ? tag('down', t('site.silent')) : step(site.peerStep))}</tbody></table></div>
    ${site.copies.length === 0 ? nothing : html`<div class="wide"><table><thead><tr><th scope="col">${t('site.copy')}</th>
      <th scope="col" class="n">${t('mirror.lag')}</th></tr></thead><tbody>${site.copies.map(copy)}</tbody></table></div>`}</section>`;
}

/** Returns whether the other site has stopped reporting. */
export function isSilent(site) {
  return site.silentMs < 0 || site.silentMs >= SILENT_MS;
}

/** Returns the display state of a site's step. */
export function stepState(name) {
  return ['active', 'standby'].includes(name) ? 'up' : name === 'suspended' ? 'down' : 'failing';
}

function step(name) {
  return tag(stepState(name), known('site.step.', name));
}

function row(site, name, state) {
  return html`<tr><th scope="row">${name}</th>
    <td>${state} <span class="faint">${name === site.holder ? t('site.ticket', site.epoch) : nothing}</span></td></tr>`;
}

function copy(one) {
  return html`<tr><th scope="row">${known('site.kind.', one.kind)} ${one.name}</th>
    <td class="n">${one.lagMs < 0 ? nothing : `${number(one.lagMs / 1000, 0)} s`}</td></tr>`;
}
