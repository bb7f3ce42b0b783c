// The backups on the platform page: the last verified backup of each job.

import {html, nothing} from './lib/lit-html.js';
import {backupCommand} from './commands.js';
import {duration} from './format.js';
import {tag, when} from './parts.js';
import {isPlatform, state} from './store.js';
import {t} from './messages.js';

/** Renders one table for all jobs. */
export function backups(all) {
  return all.length === 0 ? nothing : html`<section class="backups"><h2>${t('backup.title')}</h2>
    <div class="wide"><table><thead><tr><th scope="col">${t('backup.name')}</th>
      ${isPlatform() ? nothing : html`<th scope="col">${t('backup.source')}</th><th scope="col">${t('backup.destination')}</th>`}<th scope="col">${t('machine.state')}</th>
      <th scope="col">${t('backup.verified')}</th><th scope="col">${t('backup.archived')}</th><td></td></tr></thead>
      <tbody>${all.map(row)}</tbody></table></div></section>`;
}

function row(job) {
  const healthy = job.problems.length === 0 && job.verified.count > 0;
  return html`<tr><th scope="row">${job.name}</th>${isPlatform() ? nothing : html`<td><code>${job.source}</code></td><td>${job.destination}</td>`}
    <td>${tag(healthy ? 'up' : 'failing', t(healthy ? 'backup.current' : 'backup.attention'))} <span class="faint" lang="en">${job.activity}</span></td>
    <td>${time(job.verified.lastAtMs)}</td><td>${time(job.archivedUntilMs)}</td><td class="n">${job.schedule === 'imported' ? nothing : backupCommand(job.name)}</td></tr>`;
}

function time(ms) {
  return ms === 0 ? nothing : html`${when(ms)} <span class="faint">${t('backup.ago', duration(Math.max(1_000, state.snapshot.atMs - ms)))}</span>`;
}
