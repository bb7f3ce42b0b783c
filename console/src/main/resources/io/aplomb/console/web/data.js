// The cards of the diagram behind the servers: databases, volumes, mirrors and the other site.

import {html, nothing} from './lib/lit-html.js';
import {count, number} from './format.js';
import {memberState} from './databases.js';
import {mirrorState} from './mirrors.js';
import {mark} from './parts.js';
import {isSilent, stepState} from './sites.js';
import {volumeState} from './volumes.js';
import {known, t} from './messages.js';

const PASSIVE_PHASES = ['standby', 'suspended'];

/** Returns the databases, volumes and mirrors, each with its state and its rows [state, name, note]. */
export function stores(cluster) {
  return [...(cluster?.databases ?? []).map(database), ...(cluster?.volumes ?? []).map(volume), ...(cluster?.mirrors ?? []).map(mirror)];
}

function database(one) {
  const rows = one.members.map(member => [memberState(member), member.node,
    member.node !== one.primary ? t('database.replica') : member.load?.perSecond >= 0 ? `${t('database.primary')}, ${t('per.second', count(member.load.perSecond))}` : t('database.primary')]);
  const serves = ['serving', 'switching-over'].includes(one.phase);
  const state = PASSIVE_PHASES.includes(one.phase) ? 'idle' : !serves ? 'down' : rows.every(([how]) => how === 'up') ? 'up' : 'failing';
  return {wire: 'd:' + one.name, name: one.name, kind: one.engine, state, rows, used: true};
}

function volume(one) {
  const rows = one.bricks.map(brick => [volumeState(brick.state), brick.node, brick.arbiter ? t('volume.arbiter') : '']);
  return {wire: 'v:' + one.name, name: one.name, kind: t('kind.volume'), state: volumeState(one.state), rows, used: true};
}

function mirror(one) {
  return {wire: 'm:' + one.name, name: one.name, kind: t('kind.mirror'), state: mirrorState(one), rows: [], used: false};
}

/** Renders the card of a database, a volume, a mirror or a site. */
export function storeCard({wire, name, kind, state, rows}) {
  return html`<div class="card ${state}" data-wire=${wire}>
    <h3>${mark(state, t('state.' + state))}<span class="name">${name}</span><span class="role">${kind}</span></h3>
    ${rows.length === 0 ? nothing : html`<ul class="rows">${rows.map(([how, label, note]) => html`<li class=${how}>${mark(how, t('state.' + how))}<span>${label}</span><span class="faint">${note}</span></li>`)}</ul>`}</div>`;
}

/** Returns the card of the other site, if there is one. */
export function siteCards(site) {
  if (!site) return [];
  const silent = isSilent(site);
  const rows = site.copies.filter(copy => ['database', 'directory'].includes(copy.kind)).map(copy =>
    [silent ? 'unknown' : copy.problem ? 'failing' : 'up', copy.name, silent || copy.lagMs < 0 ? '' : `${number(copy.lagMs / 1000, 0)} s`]);
  return [storeCard({wire: 'site', name: site.peer, kind: silent ? t('site.silent') : known('site.step.', site.peerStep), state: silent ? 'down' : stepState(site.peerStep), rows})];
}

/** Returns the lines from the cards of the servers to the data, and from the data to the other site. */
export function dataWires(servers, all, site) {
  const wires = servers.flatMap(from => all.filter(one => one.used).map(one => [from, one.wire, one.state === 'down' ? 'broken' : 'active']));
  for (const copy of site?.copies ?? []) {
    const from = (copy.kind === 'database' ? 'd:' : 'm:') + copy.name;
    wires.push([from, 'site', isSilent(site) || copy.problem ? 'broken' : 'standby']);
  }
  return wires;
}
