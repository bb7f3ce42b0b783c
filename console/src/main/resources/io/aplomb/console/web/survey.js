// Derives the topology from a platform snapshot. The problems come from the server, in the snapshot's verdict.

/** The display states, most severe first. */
export const SEVERITY_ORDER = ['down', 'failing', 'unknown', 'aside', 'up', 'idle'];

const DATABASE = /mysql|mariadb|pgsql|postgres|galera|redis|mongo|oracle|db2|slapd|ldap/i;
const STORAGE = /filesystem|drbd|gluster|lvm|nfs|exportfs|iscsi|zfs|raid/i;
const ADDRESS = /ipaddr|ipsrcaddr|\bvip\b/i;
const PLATFORM_DATABASE = 'database';
const byName = new Intl.Collator('en', {numeric: true}).compare;

/** Returns a server's state, given its status in the statistics. */
export function serverState(status) {
  if (status.startsWith('DOWN') || status === 'NOLB') return 'down';
  if (status.startsWith('MAINT') || status.startsWith('DRAIN')) return 'aside';
  return /^UP \d/.test(status) ? 'failing' : 'up';
}

/** Returns a machine's state, which is its node's state if it is a reachable cluster node. */
export function machineState(machine, node) {
  const states = {ONLINE: 'up', PENDING: 'failing', STANDBY: 'aside', MAINTENANCE: 'aside', OFFLINE: 'down', UNCLEAN: 'down'};
  if (machine && !machine.reachable) return 'down';
  return node ? states[node.state] ?? 'unknown' : 'up';
}

/** Returns a resource's state. */
export function resourceState(resource) {
  if (resource.trouble) return resource.nodes.length > 0 ? 'failing' : 'down';
  if (!resource.managed) return 'aside';
  if (/ing$/.test(resource.role)) return 'failing';
  return resource.nodes.length > 0 ? 'up' : 'idle';
}

/** Returns the most severe of the states. */
export function worstState(states) {
  return SEVERITY_ORDER.find(state => states.includes(state)) ?? 'up';
}

/** Returns the overview from which the platform pages are rendered. */
export function survey(snapshot) {
  const machines = snapshot.machines;
  const nodes = snapshot.cluster?.nodes ?? [];
  const names = [...new Set([...machines.map(machine => machine.name), ...nodes.map(node => node.name)])].sort(byName);
  const hosts = names.map(name => ({...host(name, machines, nodes, snapshot.cluster?.resources ?? []), maintained: name === snapshot.cluster?.service?.maintainedMachine}));
  const addresses = [...virtualIps(machines), ...addressResources(snapshot.cluster)];
  // The applications of a platform file reach their database through a proxy, which serves no client.
  const isRoute = proxy => proxy.name === PLATFORM_DATABASE && (snapshot.cluster?.databases ?? []).some(one => one.name === proxy.name);
  const balancers = hosts.flatMap(one => asBalancer(one, isRoute));
  const pools = poolsOf(machines, addresses).map(pool => ({...pool, isRoute: isRoute(pool)}));
  const resources = resourceGroups(snapshot.cluster);
  return {snapshot, hosts, addresses, balancers, pools, resources, monitors: monitorsOf(machines)};
}

function host(name, machines, nodes, resources) {
  const machine = machines.find(one => one.name === name);
  const node = nodes.find(one => one.name === name);
  return {name, machine, node, state: machineState(machine, node), resources: resources.filter(one => one.nodes.includes(name))};
}

/** Returns the names of what a machine runs: those of the platform file if there is one, and otherwise its resources. */
export function workOf({name, resources}, {cluster}) {
  const ids = resources.map(resource => resource.id);
  if (!cluster?.service) return ids;
  const isHere = part => ids.includes(part.resource);
  return [
    ...ids.map(id => cluster.service.addresses[id]).filter(Boolean),
    ...cluster.service.applications.filter(one => one.instances.some(isHere) || one.workers.some(isHere)).map(one => one.name),
    ...cluster.databases.filter(one => one.members.some(member => member.node === name && !['offline', 'stopped'].includes(member.state))).map(one => one.name),
    ...cluster.volumes.filter(one => one.bricks.some(brick => brick.node === name && brick.state !== 'unknown')).map(one => one.name),
  ];
}

/** A load balancer whose process died is still shown, as down. */
function asBalancer(one, isRoute) {
  const all = one.machine?.proxies.flatMap(proxy => proxy.frontends) ?? [];
  const frontends = all.filter(frontend => !isRoute(frontend));
  if (one.machine?.dead.includes('proxy')) return [{...one, frontends, state: 'down'}];
  return one.machine?.proxies.length > 0 && (all.length === 0 || frontends.length > 0) ? [{...one, frontends}] : [];
}

function virtualIps(machines) {
  const found = new Map();
  for (const machine of machines) {
    for (const part of machine.virtualIps) {
      const one = found.get(part.name) ?? {kind: 'router', name: part.name, addresses: [], holders: [], others: [], sinceMs: 0};
      found.set(part.name, one);
      one.addresses = [...new Set([...one.addresses, ...part.addresses])];
      if (part.state === 'MASTER' && machine.reachable) {
        one.holders.push(machine.name);
        one.sinceMs = part.sinceMs;
      } else {
        one.others.push({machine: machine.name, state: machine.reachable ? part.state : 'UNREACHABLE', priority: part.priority});
      }
    }
  }
  return [...found.values()].map(one => ({
    ...one,
    others: one.others.sort((a, b) => b.priority - a.priority),
    state: one.holders.length !== 1 ? 'down' : one.others.some(other => other.state !== 'BACKUP') ? 'failing' : 'up',
  }));
}

/** Returns whether a resource is a standalone address; one grouped with a database is shown with the database. */
function isServiceAddress(resource, cluster) {
  const companions = resource.group ? cluster.resources.filter(one => one.group === resource.group) : [];
  return ADDRESS.test(resource.agent) && companions.every(one => ADDRESS.test(one.agent));
}

function addressResources(cluster) {
  return (cluster?.resources ?? []).filter(one => isServiceAddress(one, cluster)).map(one => ({
    kind: 'resource', name: one.id, addresses: [cluster.service?.addresses[one.id]].filter(Boolean), holders: one.nodes, others: [], sinceMs: 0,
    state: resourceState(one), resource: one,
  }));
}

/** Returns the backends of all load balancers, merged by name. */
function poolsOf(machines, addresses) {
  const active = addresses.flatMap(address => address.holders);
  const first = machine => (machine.reachable ? 0 : 2) + (active.includes(machine.name) ? 0 : 1);
  const pools = new Map();
  for (const machine of machines.toSorted((a, b) => first(a) - first(b))) {
    for (const backend of machine.proxies.flatMap(proxy => proxy.backends)) {
      const pool = pools.get(backend.name) ?? {name: backend.name, machines: [], servers: new Map(), requestRate: 0, sessions: 0, queued: 0};
      pools.set(backend.name, pool);
      if (!machine.reachable && pool.machines.length > 0) continue;
      pool.machines.push(machine.name);
      pool.requestRate += backend.traffic.requestRate || backend.traffic.sessionRate;
      pool.sessions += backend.traffic.sessions;
      pool.queued += backend.queued;
      backend.servers.forEach(server => addServer(pool, machine, server));
    }
  }
  return [...pools.values()].map(withState);
}

function addServer(pool, machine, server) {
  const rate = server.traffic.requestRate || server.traffic.sessionRate;
  const known = pool.servers.get(server.name);
  if (known) {
    known.requestRate += rate;
    known.views.push({machine: machine.name, server});
  } else {
    // The active load balancer determines a server's state; the others' views are kept for the details.
    const state = serverState(server.status);
    pool.servers.set(server.name, {name: server.name, pool: pool.name, state, requestRate: rate, views: [{machine: machine.name, server}]});
  }
}

function withState(pool) {
  const servers = [...pool.servers.values()];
  const serving = servers.filter(server => server.state === 'up' || server.state === 'failing').length;
  const state = servers.length > 0 && serving === 0 ? 'down' : worstState(servers.map(server => server.state)) === 'up' ? 'up' : 'failing';
  const onlyAside = state === 'failing' && servers.every(server => server.state === 'up' || server.state === 'aside');
  return {...pool, servers, serving, state: onlyAside ? 'aside' : state};
}

function resourceGroups(cluster) {
  const groups = new Map();
  for (const resource of (cluster?.resources ?? []).filter(one => !isServiceAddress(one, cluster))) {
    const name = resource.group || resource.id;
    const group = groups.get(name) ?? {name, single: !resource.group, resources: []};
    groups.set(name, group);
    group.resources.push(resource);
  }
  return [...groups.values()].map(group => ({
    ...group,
    kind: kindOf(group.resources),
    state: worstState(group.resources.map(resourceState)),
    nodes: [...new Set(group.resources.flatMap(resource => resource.nodes))],
  }));
}

function kindOf(resources) {
  const agents = resources.map(resource => resource.agent).join(' ');
  return DATABASE.test(agents) ? 'database' : STORAGE.test(agents) ? 'storage' : 'service';
}

/** Returns the monitored services. If machines disagree, the most severe state wins. */
function monitorsOf(machines) {
  const monitors = new Map();
  const states = {up: 'up', degraded: 'failing', down: 'down', unknown: 'unknown', disabled: 'aside'};
  for (const machine of machines) {
    for (const part of machine.monitors) {
      const key = part.group + '/' + part.service;
      const one = {...part, key, machine: machine.name, state: states[part.state] ?? 'unknown'};
      const known = monitors.get(key);
      if (!known || SEVERITY_ORDER.indexOf(one.state) < SEVERITY_ORDER.indexOf(known.state)) monitors.set(key, one);
    }
  }
  return [...monitors.values()];
}

/** Returns the sheet of the object that has a problem, or null if there is none. */
export function sheetOf({kind, values: [name, part]}, overview) {
  if (kind.startsWith('probe-')) return ['monitor', name];
  if (kind.startsWith('resource-')) return ['resource', name];
  if (kind.startsWith('instance-')) return ['resource', part];
  if (kind.startsWith('address-')) return [overview.addresses.find(one => one.name === name)?.kind === 'router' ? 'address' : 'resource', name];
  if (kind.startsWith('server')) return part.includes(',') ? null : ['server', name, part];
  return /^(node|machine|planned|link|process|daemon|balancer|frontend)/.test(kind) ? ['machine', name] : null;
}
