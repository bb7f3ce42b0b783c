// The replicated volumes on the platform page: bricks, pending heals and used space.

import {html, nothing} from './lib/lit-html.js';
import {duration, number} from './format.js';
import {tag} from './parts.js';
import {known, t} from './messages.js';

const STATES = {healthy: 'up', online: 'up', primary: 'up', secondary: 'up',
  stopped: 'down', unavailable: 'down', 'split-brain': 'down', 'no-disk': 'down'};

/** Returns the display state of a volume or a brick. */
export const volumeState = name => STATES[name] ?? 'failing';

const state = name => tag(volumeState(name), known('volume.state.', name));

/** Renders one table for each volume. */
export function volumes(all) {
  return all.map(volume => html`<section class="volume"><h2>${t('volume.title', volume.name)} ${state(volume.state)}</h2>
    <div class="wide"><table><thead><tr><th scope="col">${t('machine')}</th><th scope="col">${t('volume.brick')}</th>
      <th scope="col">${t('machine.state')}</th><th scope="col" class="n">${t('volume.heals')}</th><th scope="col" class="n">${t('volume.used')}</th></tr></thead>
      <tbody>${volume.bricks.map(row)}</tbody></table></div>
    ${volume.resync ? resync(volume.resync) : nothing}
    ${volume.secondsLeft > 0 ? html`<p>${t('volume.timeLeft', duration(1000 * volume.secondsLeft))}</p>` : nothing}</section>`);
}

function resync({remainingBytes, sizeBytes, bytesPerSecond}) {
  const percent = Math.floor(100 - 100 * remainingBytes / Math.max(1, sizeBytes));
  return html`<p>${t('volume.resync', number(percent, 0), number(bytesPerSecond / 2 ** 20, 1))}</p>`;
}

function row(brick) {
  const measured = brick.sizeBytes > 0;
  return html`<tr><th scope="row">${brick.node}</th>
    <td><code>${brick.path}</code> <span class="faint">${brick.arbiter ? t('volume.arbiter') : nothing}</span></td>
    <td>${state(brick.state)}</td>
    <td class="n">${measured ? number(brick.pendingHeals, 0) : nothing}</td>
    <td class="n">${measured ? `${number(100 - 100 * brick.freeBytes / brick.sizeBytes, 0)} %` : nothing}</td></tr>`;
}
