// The replicated databases on the platform page: roles, positions and lag.

import {html, nothing} from './lib/lit-html.js';
import {databaseActions} from './actions.js';
import {count, number} from './format.js';
import {tag} from './parts.js';
import {known, t} from './messages.js';
import {workloadButton} from './workload.js';

const STATES = {serving: 'up', streaming: 'up', offline: 'down', stopped: 'down', electing: 'down'};

/** Returns the display state of a server. */
export function memberState(member) {
  return STATES[member.state] ?? 'failing';
}

/** Returns the heading of a database, without the name that a platform file gives it. */
function title({name, engine}) {
  return name === 'database' ? t('database.only', engine) : t('database.title', name, engine);
}

/** Renders one table for each database. */
export function databases(all) {
  return all.map(database => html`<section class="database"><h2>${title(database)}</h2>
    <div class="wide"><table><thead><tr><th scope="col">${t('machine')}</th><th scope="col">${t('database.role')}</th>
      <th scope="col">${t('machine.state')}</th><th scope="col">${t('database.position')}</th><th scope="col" class="n">${t('database.lag')}</th>
      <th scope="col" class="n">${t('database.connections')}</th><th scope="col" class="n">${t('database.active')}</th>
      <th scope="col" class="n">${database.engine === 'postgresql' ? t('database.transactions') : t('database.statements')}</th></tr></thead>
      <tbody>${database.members.map(member => row(database, member))}</tbody></table></div>
    <p>${databaseActions(database)} ${workloadButton(database)}</p></section>`);
}

function row(database, member) {
  const {load} = member;
  const primary = member.node === database.primary;
  return html`<tr><th scope="row">${member.node}</th>
    <td>${primary ? t('database.primary') : member.voter ? t('database.voter') : t('database.replica')}</td>
    <td>${tag(memberState(member), known('database.state.', member.state))} <span class="faint">${member.progress}</span></td>
    <td><code>${member.position}</code></td>
    <td class="n">${primary || member.lagMs < 0 ? nothing : `${number(Math.floor(member.lagMs / 1000), 0)} s`}</td>
    <td class="n">${load ? html`${count(load.connections)} <span class="faint">/ ${count(load.maxConnections)}</span>` : nothing}</td>
    <td class="n">${load ? count(load.active) : nothing}</td>
    <td class="n">${load?.perSecond >= 0 ? count(load.perSecond) : nothing}</td></tr>`;
}
