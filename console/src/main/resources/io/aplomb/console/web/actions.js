// Operator actions. Each is offered only if the user's role allows it, and needs confirmation.

import {html, nothing} from './lib/lit-html.js';
import {callApi, path} from './api.js';
import {machineCommands} from './commands.js';
import {confirm} from './dialog.js';
import {duration, listed, formatTime} from './format.js';
import {isPlatform, may, state} from './store.js';
import {many, t} from './messages.js';

const BY_NODE_STATE = {
  ONLINE: ['standby', 'maintenance', 'stop', 'fence'],
  PENDING: ['standby', 'stop', 'fence'],
  STANDBY: ['unstandby', 'stop', 'fence'],
  MAINTENANCE: ['unmaintenance', 'stop'],
  OFFLINE: ['start', 'fence'],
  UNCLEAN: ['start', 'fence'],
};
// A platform has its own commands. These remain because the status advises them.
const ON_A_PLATFORM = {OFFLINE: ['start'], UNCLEAN: ['fence'], MAINTENANCE: ['unmaintenance']};
const FOR_ADMINS = ['stop', 'fence'];
const DISABLED = 'it is disabled'; // ResourceStatus.DISABLED
const MAX_WEIGHT = 256; // HAProxy's limit

/** Renders the buttons for a node of the cluster. */
export function nodeActions(host, overview) {
  if (!host.node || !may('operator')) return nothing;
  const verbs = ((isPlatform() ? ON_A_PLATFORM : BY_NODE_STATE)[host.node.state] ?? []).filter(verb => !FOR_ADMINS.includes(verb) || may('admin'))
    .filter(verb => verb !== 'start' || host.machine?.reachable !== false); // only a daemon that answers can start its node
  const commands = isPlatform() ? machineCommands(host) : [];
  if (commands.length > 0) return commands;
  return buttons(verbs, 'node', verb => confirm({
    title: t(`node.${verb}.ask`, host.name),
    consequences: [t(`node.${verb}.what`), ...whatMoves(host, verb, overview)],
    verb: t('node.' + verb),
    danger: FOR_ADMINS.includes(verb),
    run: () => callApi('POST', path('nodes', host.name, verb)),
  }));
}

function whatMoves(host, verb, overview) {
  if (!['standby', 'stop', 'fence'].includes(verb) || host.resources.length === 0) return [];
  const names = host.resources.map(resource => resource.id);
  const others = overview.hosts.filter(one => one !== host && one.node?.state === 'ONLINE' && !one.node.witness);
  return [
    many(others.length > 0 ? 'node.elsewhere' : 'node.nowhere', names.length, listed(names), host.name),
    verb === 'fence' ? '' : lastCost([host.name, ...names]),
  ];
}

/** Describes the client impact of the last similar change, if it was measured. */
function lastCost(subjects) {
  const last = (state.incidents ?? []).find(incident => incident.orderly
    && (incident.outageMs !== undefined || incident.untroubled?.length > 0)
    && incident.phases.some(phase => subjects.includes(phase.subject)));
  if (!last) return '';
  const time = formatTime(Date.parse(last.begin));
  return last.outageMs > 0 ? t('cost.last', duration(last.outageMs), time) : t('cost.none', time);
}

/** Renders the buttons for a resource. */
export function resourceActions(resource, overview) {
  if (!may('operator')) return nothing;
  const runs = resource.nodes.length > 0;
  const general = isPlatform() ? [resource.trouble === DISABLED && 'enable'] : [runs && 'move', runs && 'restart', runs ? 'disable' : 'enable', 'clear'];
  const verbs = [resource.trouble && 'cleanup', ...general].filter(Boolean);
  const others = overview.hosts.filter(one => one.node?.state === 'ONLINE' && !one.node.witness && !resource.nodes.includes(one.name));
  return buttons(verbs, 'resource', verb => confirm({
    title: t(`resource.${verb}.ask`, resource.id),
    consequences: [t(`resource.${verb}.what`), ['move', 'restart'].includes(verb) ? lastCost([resource.id, resource.group]) : ''],
    verb: t('resource.' + verb),
    danger: verb === 'disable',
    fields: verb === 'move' ? () => html`<label class="field">${t('resource.to')}
      <select name="toNode" data-first><option value="">${t('resource.anywhere')}</option>${others.map(one => html`<option>${one.name}</option>`)}</select></label>` : undefined,
    run: values => callApi('POST', path('resources', resource.id, verb), values.get('toNode') ? {toNode: values.get('toNode')} : {}),
  }));
}

/** Renders the button for a replicated database. */
export function databaseActions(database) {
  const replicas = database.members.filter(member => member.state === 'streaming');
  if (!may('operator') || database.phase !== 'serving' || replicas.length === 0) return nothing;
  return buttons(['switchover'], 'database', () => confirm({
    title: t('database.switchover.ask', database.name),
    consequences: [t('database.switchover.what', database.primary), lastCost([database.name])],
    verb: t('database.switchover'),
    fields: () => html`<label class="field">${t('resource.to')}
      <select name="toNode" data-first>${replicas.map(one => html`<option>${one.node}</option>`)}</select></label>`,
    run: values => callApi('POST', path('resources', database.name, 'switchover'), {toNode: values.get('toNode')}),
  }));
}

/** Renders the buttons for a server of the load balancers. */
export function serverActions(server, pool) {
  if (!may('operator') || isPlatform()) return nothing;
  const verbs = server.state === 'aside' ? ['ready', 'drain', 'maintenance', 'weight'] : ['drain', 'maintenance', 'weight'];
  const current = server.views[0].server;
  const others = pool.servers.filter(one => one !== server && ['up', 'failing'].includes(one.state)).length;
  const leaves = others > 0 ? many('server.others', others, pool.name) : t('server.last', pool.name);
  return buttons(verbs, 'server', verb => confirm({
    title: t(`server.${verb}.ask`, `${pool.name}/${server.name}`),
    consequences: [t(`server.${verb}.what`), ['drain', 'maintenance'].includes(verb) ? leaves : '',
      verb === 'drain' ? many('server.sessions', current.traffic.sessions) : ''],
    verb: t('server.' + verb),
    danger: ['drain', 'maintenance'].includes(verb) && others === 0,
    fields: verb === 'weight' ? () => html`<label class="field">${t('server.weight.field', MAX_WEIGHT)}
      <input name="weight" type="number" min="0" max=${MAX_WEIGHT} required data-first .defaultValue=${String(current.weight)}></label>` : undefined,
    run: values => callApi('POST', path('servers', pool.name, server.name, verb), verb === 'weight' ? {weight: Number(values.get('weight'))} : {}),
  }));
}

/** Renders the button for a virtual address. */
export function addressActions(address) {
  if (!may('operator') || address.holders.length === 0) return nothing;
  const next = address.others.find(other => other.state === 'BACKUP');
  return buttons(['hand-over'], 'address', () => confirm({
    title: t('address.hand-over.ask', address.name),
    consequences: [next ? t('address.hand-over.what', address.holders[0], next.machine) : t('address.hand-over.nobody', address.holders[0]), lastCost([address.name])],
    verb: t('address.hand-over'),
    danger: !next,
    run: () => callApi('POST', path('virtual-ips', address.name, 'hand-over')),
  }));
}

/** Renders the buttons for a monitored service. */
export function monitorActions(monitor) {
  if (!may('operator')) return nothing;
  const verbs = monitor.state === 'aside' ? ['enable'] : [['down', 'failing'].includes(monitor.state) && !monitor.acknowledged && 'acknowledge', 'test', 'disable'].filter(Boolean);
  return buttons(verbs, 'monitor', verb => confirm({
    title: t(`monitor.${verb}.ask`, monitor.key),
    consequences: [t(`monitor.${verb}.what`)],
    verb: t('monitor.' + verb),
    run: () => callApi('POST', path('monitors', monitor.group, monitor.service, verb)),
  }));
}

function buttons(verbs, kind, press) {
  return verbs.length === 0 ? nothing : html`${verbs.map(verb => html`<button type="button" class=${FOR_ADMINS.includes(verb) ? 'disruptive' : ''} @click=${() => press(verb)}>${t(`${kind}.${verb}`)}</button>`)}`;
}
