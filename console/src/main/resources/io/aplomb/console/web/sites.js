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
  const silent = site.silentMs < 0 || site.silentMs >= SILENT_MS;
  return html`<section class="sites"><h2>${t('site.title')}</h2>
    <div class="wide"><table><thead><tr><th scope="col">${t('site.name')}</th><th scope="col">${t('machine.state')}</th></tr></thead>
      <tbody>${row(site, site.name, step(site.step))}${row(site, site.peer, silent ? tag('down', t('site.silent')) : step(site.peerStep))}</tbody></table></div>
    ${site.copies.length === 0 ? nothing : html`<div class="wide"><table><thead><tr><th scope="col">${t('site.copy')}</th>
      <th scope="col" class="n">${t('mirror.lag')}</th></tr></thead><tbody>${site.copies.map(copy)}</tbody></table></div>`}</section>`;
}

function step(name) {
  return tag(['active', 'standby'].includes(name) ? 'up' : name === 'suspended' ? 'down' : 'failing', known('site.step.', name));
}

function row(site, name, state) {
  return html`<tr><th scope="row">${name}</th>
    <td>${state} <span class="faint">${name === site.holder ? t('site.ticket', site.epoch) : nothing}</span></td></tr>`;
}

function copy(one) {
  return html`<tr><th scope="row">${known('site.kind.', one.kind)} ${one.name}</th>
    <td class="n">${one.lagMs < 0 ? nothing : `${number(one.lagMs / 1000, 0)} s`}</td></tr>`;
}
