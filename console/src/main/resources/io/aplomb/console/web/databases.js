// The replicated databases on the platform page: roles, positions and lag.

import {html, nothing} from './lib/lit-html.js';
import {databaseActions} from './actions.js';
import {number} from './format.js';
import {tag} from './parts.js';
import {known, t} from './messages.js';

const STATES = {serving: 'up', streaming: 'up', offline: 'down', stopped: 'down', electing: 'down'};

/** Renders one table for each database. */
export function databases(all) {
  return all.map(database => html`<section class="database"><h2>${t('database.title', database.name, database.engine)}</h2>
    <div class="wide"><table><thead><tr><th scope="col">${t('machine')}</th><th scope="col">${t('database.role')}</th>
      <th scope="col">${t('machine.state')}</th><th scope="col">${t('database.position')}</th><th scope="col" class="n">${t('database.lag')}</th></tr></thead>
      <tbody>${database.members.map(member => row(database, member))}</tbody></table></div>
    <p>${databaseActions(database)}</p></section>`);
}

function row(database, member) {
  const primary = member.node === database.primary;
  return html`<tr><th scope="row">${member.node}</th>
    <td>${primary ? t('database.primary') : member.voter ? t('database.voter') : t('database.replica')}</td>
    <td>${tag(STATES[member.state] ?? 'failing', known('database.state.', member.state))} <span class="faint">${member.progress}</span></td>
    <td><code>${member.position}</code></td>
    <td class="n">${primary || member.lagMs < 0 ? nothing : `${number(Math.floor(member.lagMs / 1000), 0)} s`}</td></tr>`;
}
