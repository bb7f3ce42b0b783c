// The mirrors on the platform page: direction and lag.

import {html, nothing} from './lib/lit-html.js';
import {number} from './format.js';
import {tag} from './parts.js';
import {known, t} from './messages.js';

/** Renders one table for all mirrors. */
export function mirrors(all) {
  return all.length === 0 ? nothing : html`<section class="mirrors"><h2>${t('mirror.title')}</h2>
    <div class="wide"><table><thead><tr><th scope="col">${t('mirror.name')}</th><th scope="col">${t('mirror.source')}</th>
      <th scope="col">${t('mirror.target')}</th><th scope="col">${t('machine.state')}</th><th scope="col" class="n">${t('mirror.lag')}</th></tr></thead>
      <tbody>${all.map(row)}</tbody></table></div></section>`;
}

/** Returns the display state of a mirror. */
export function mirrorState(mirror) {
  return mirror.phase === 'following' && mirror.problems.length === 0 ? 'up' : 'failing';
}

function row(mirror) {
  return html`<tr><th scope="row">${mirror.name}</th><td><code>${mirror.source}</code></td><td><code>${mirror.target}</code></td>
    <td>${tag(mirrorState(mirror), known('mirror.phase.', mirror.phase))} <span class="faint">${mirror.progress}</span></td>
    <td class="n">${mirror.lagMs < 0 ? nothing : `${number(mirror.lagMs / 1000, 0)} s`}</td></tr>`;
}
