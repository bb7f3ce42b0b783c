// Live detail dialogs for platform objects, with their actions.

import {html, nothing} from './lib/lit-html.js';
import {addressActions, monitorActions, nodeActions, resourceActions, serverActions} from './actions.js';
import {sheet, show} from './dialog.js';
import {bytes, count, duration, number} from './format.js';
import {facts, statusLabel, tag, when} from './parts.js';
import {isPlatform, state} from './store.js';
import {resourceState, serverState, survey, workOf} from './survey.js';
import {known, t} from './messages.js';

const SHEETS = {machine, server, resource, address, monitor};

/** Opens the details of an object, such as ['server', 'app', 'web1']. */
export function open([kind, ...names]) {
  show(() => SHEETS[kind](survey(state.snapshot), ...names) ?? sheet(names.join('/'), t('gone')));
}

/** Renders a button that opens an object's details. */
export function opener(what, text, style = 'name') {
  return html`<button type="button" class=${style} @click=${() => open(what)}>${text}</button>`;
}

function machine(overview, name) {
  const host = overview.hosts.find(one => one.name === name);
  if (!host) return undefined;
  const {machine: part, node} = host;
  const links = node?.links ?? [];
  return sheet(name, html`
    <p>${tag(host.state, statusLabel(host))}</p>
    ${part && !part.reachable ? html`<p>${t('machine.known')}</p>` : nothing}
    ${facts(
      [t('machine.runs'), workOf(host, overview.snapshot).join(', ')],
      [t('machine.addresses'), overview.addresses.filter(one => one.holders.includes(name) && !isPlatform()).map(one => one.name).join(', ')],
      [t('machine.load'), part && t('machine.load.of', number(part.load, 2), part.processors)],
      [t('machine.memory'), part && t('machine.memory.of', bytes(part.memoryFreeBytes), bytes(part.memoryBytes))],
      [t('machine.version'), part?.version],
      ...(part?.proxies ?? []).map(proxy => [t('machine.proxy'), t('machine.proxy.of', count(proxy.connections), count(proxy.connectionLimit), duration(proxy.uptimeS * 1000))]),
    )}
    ${links.length === 0 ? nothing : html`<h3>${t('links')}</h3><ul class="links">${links.map(link => html`
      <li>${tag(link.up ? 'up' : 'down', link.to)} <span class="faint">${t('link.network', link.network)}</span>
      ${link.up ? link.roundTripUs < 0 ? '' : duration(link.roundTripUs / 1000) : t('link.cut')}</li>`)}</ul>`}`,
  nodeActions(host, overview));
}

function server(overview, poolName, name) {
  const pool = overview.pools.find(one => one.name === poolName);
  const one = pool?.servers.find(part => part.name === name);
  if (!one) return undefined;
  const {server: first} = one.views[0];
  return sheet(`${poolName}/${name}`, html`
    <p>${tag(one.state, first.status)} ${first.backup ? t('server.backup') : ''}</p>
    ${facts(
      [t('server.address'), html`<code>${first.address}</code>`],
      [t('server.check'), first.check],
      [t('since'), duration(first.sinceS * 1000)],
      [t('server.response'), duration(first.responseMs)],
      [t('server.weight'), number(first.weight)],
      [t('server.rate'), t('per.second', count(one.requestRate))],
      [t('server.errors'), count(first.traffic.errors + first.traffic.serverErrors)],
      [t('server.downtime'), first.downtimeS > 0 ? duration(first.downtimeS * 1000) : ''],
    )}
    ${one.views.length < 2 ? nothing : html`<h3>${t('server.views')}</h3><ul class="links">${one.views.map(view => html`
      <li>${view.machine}: ${tag(serverState(view.server.status), view.server.status)} <span class="faint">${view.server.check}</span></li>`)}</ul>`}`,
  serverActions(one, pool));
}

function resource(overview, id) {
  const instances = overview.snapshot.cluster?.resources.filter(part => part.id === id) ?? [];
  const one = instances.find(part => part.trouble) ?? instances[0];
  if (!one) return undefined;
  return sheet(id, html`
    <p>${tag(resourceState(one), known('role.', one.role))}</p>
    ${one.trouble ? html`<p class="trouble">${one.trouble}</p>` : nothing}
    ${facts(
      [t('resource.where'), one.nodes.join(', ')],
      [t('resource.agent'), html`<code>${one.agent}</code>`],
      [t('resource.group'), one.group],
      [t('resource.care'), one.managed ? '' : t('resource.unmanaged')],
    )}`, resourceActions(one, overview));
}

function address(overview, name) {
  const one = overview.addresses.find(part => part.name === name);
  if (!one) return undefined;
  return sheet(name, html`
    <p>${tag(one.state, one.holders.length > 0 ? t('address.has', one.holders.join(', ')) : t('address.none'))}</p>
    ${facts(
      [t('address.addresses'), html`<code>${one.addresses.join(' ')}</code>`],
      [t('since'), one.sinceMs > 0 ? when(one.sinceMs) : ''],
      ...one.others.map(other => [other.machine, t('address.other', known('router.', other.state), other.priority)]),
    )}`, addressActions(one));
}

function monitor(overview, key) {
  const one = overview.monitors.find(part => part.key === key);
  if (!one) return undefined;
  return sheet(key, html`
    <p>${tag(one.state)}</p><p>${one.summary}</p>
    ${facts([t('since'), when(one.sinceMs)], [t('monitor.by'), one.machine], [t('monitor.looks'), one.acknowledged])}`, monitorActions(one));
}
