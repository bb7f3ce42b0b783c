// Derives the topology and the current problems from a platform snapshot. Returns message keys and values, not markup or text.

/** The display states, most severe first. */
export const SEVERITY_ORDER = ['down', 'failing', 'unknown', 'aside', 'up', 'idle'];

const DATABASE = /mysql|mariadb|pgsql|postgres|galera|redis|mongo|oracle|db2|slapd|ldap/i;
const STORAGE = /filesystem|drbd|gluster|lvm|nfs|exportfs|iscsi|zfs|raid/i;
const ADDRESS = /ipaddr|ipsrcaddr|\bvip\b/i;
const PLATFORM_DATABASE = 'database';
const NEARLY_FULL = 0.8;

/** The kinds of volume problem that the loss of a machine causes. */
const MISSING_COPY = ['brick-unknown', 'no-redundancy'];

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
  const names = [...new Set([...machines.map(machine => machine.name), ...nodes.map(node => node.name)])];
  const hosts = names.map(name => host(name, machines, nodes, snapshot.cluster?.resources ?? []));
  const addresses = [...virtualIps(machines), ...addressResources(snapshot.cluster)];
  // The applications of a platform file reach their database through a proxy, which serves no client.
  const isRoute = proxy => proxy.name === PLATFORM_DATABASE && (snapshot.cluster?.databases ?? []).some(one => one.name === proxy.name);
  const balancers = hosts.flatMap(one => asBalancer(one, isRoute));
  const pools = poolsOf(machines, addresses).map(pool => ({...pool, isRoute: isRoute(pool)}));
  const resources = resourceGroups(snapshot.cluster);
  const overview = {snapshot, hosts, addresses, balancers, pools, resources, monitors: monitorsOf(machines)};
  overview.problems = problems(overview);
  return overview;
}

function host(name, machines, nodes, resources) {
  const machine = machines.find(one => one.name === name);
  const node = nodes.find(one => one.name === name);
  return {name, machine, node, state: machineState(machine, node), resources: resources.filter(one => one.nodes.includes(name))};
}

/** A load balancer whose process died is still shown, as down. */
function asBalancer(one, isRoute) {
  const all = one.machine?.proxies.flatMap(proxy => proxy.frontends) ?? [];
  const frontends = all.filter(frontend => !isRoute(frontend));
  if (one.machine?.dead.includes('proxy')) return [{...one, frontends, state: 'down'}];
  return one.machine?.proxies.length > 0 && (all.length === 0 || frontends.length > 0) ? [{...one, frontends}] : [];
}

function virtualIps(machines) {
  const byName = new Map();
  for (const machine of machines) {
    for (const part of machine.virtualIps) {
      const one = byName.get(part.name) ?? {kind: 'router', name: part.name, addresses: [], holders: [], others: [], sinceMs: 0};
      byName.set(part.name, one);
      one.addresses = [...new Set([...one.addresses, ...part.addresses])];
      if (part.state === 'MASTER' && machine.reachable) {
        one.holders.push(machine.name);
        one.sinceMs = part.sinceMs;
      } else {
        one.others.push({machine: machine.name, state: machine.reachable ? part.state : 'UNREACHABLE', priority: part.priority});
      }
    }
  }
  return [...byName.values()].map(one => ({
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
    kind: 'resource', name: one.id, addresses: [], holders: one.nodes, others: [], sinceMs: 0,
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

/**
 * Returns the problems, most severe first. Weight 3: affects clients; 2: needs attention; 1: intentional, shown as a reminder.
 * A failure that several layers report is one problem, which has the other reports in `related`.
 */
function problems(overview) {
  const found = [];
  const seen = new Map();
  const add = (weight, key, values, sheet, parent) => {
    // The instances of a clone can have the same problem.
    const identity = JSON.stringify([key, values]);
    if (!seen.has(identity)) {
      const problem = {weight, key, values, sheet, related: []};
      const nested = parent && parent.weight >= weight;
      (nested ? parent.related : found).push(problem);
      seen.set(identity, nested ? parent : problem);
    }
    return seen.get(identity);
  };
  // The problems that have been listed for machines that are down, and for what resources provide.
  const listed = {machines: new Map(), resources: new Map()};
  const cluster = overview.snapshot.cluster;
  if (cluster && !cluster.quorum) add(3, 'quorum', [cluster.trouble], null);
  else if (cluster?.trouble) add(2, 'cluster', [cluster.trouble], null);
  overview.addresses.forEach(address => checkAddress(address, listed, add));
  if (overview.balancers.length > 0 && overview.balancers.every(one => one.machine.dead.includes('proxy'))) add(3, 'balancers.none', [], null);
  const dead = overview.hosts.filter(one => one.state === 'down').map(one => one.name);
  overview.hosts.forEach(one => checkHost(one, dead, listed, add));
  overview.pools.filter(pool => !pool.isRoute).forEach(pool => checkPool(pool, listed, add));
  cluster?.databases?.forEach(database => checkDatabase(database, listed, add));
  checkResources(cluster?.resources ?? [], overview.pools, listed, add);
  cluster?.site?.problems.forEach(problem => add(2, 'site.problem', [cluster.site.name, problem], null));
  for (const job of cluster?.backups ?? []) {
    job.problems.forEach(problem => add(2, 'backup.problem', [job.name, problem], null));
  }
  for (const mirror of cluster?.mirrors ?? []) {
    mirror.problems.forEach(problem => add(2, 'mirror.problem', [mirror.name, problem], null));
  }
  for (const volume of cluster?.volumes ?? []) {
    const lost = volume.bricks.map(brick => listed.machines.get(brick.node)).find(Boolean);
    for (const problem of volume.problems) {
      add(problem.severe ? 3 : 2, 'volume.problem', [volume.name, problem.text], null, MISSING_COPY.includes(problem.kind) ? lost : null);
    }
  }
  for (const monitor of overview.monitors.filter(one => ['down', 'failing'].includes(one.state))) {
    const sheet = ['monitor', monitor.key];
    if (monitor.acknowledged) add(1, 'monitor.acknowledged', [monitor.key, monitor.summary, monitor.acknowledged], sheet);
    else if (monitor.state === 'failing') add(2, 'monitor.degraded', [monitor.key, monitor.summary], sheet);
    else add(3, 'monitor', [monitor.key, monitor.summary], sheet);
  }
  return found.sort((a, b) => b.weight - a.weight);
}

function checkAddress(address, listed, add) {
  const sheet = address.kind === 'router' ? ['address', address.name] : ['resource', address.name];
  if (address.holders.length !== 1) {
    const problem = address.holders.length === 0
      ? add(3, 'address.nobody', [address.name], sheet)
      : add(3, 'address.several', [address.name, address.holders.join(', ')], sheet);
    if (address.kind === 'resource') listed.resources.set(address.name, problem);
  }
  for (const other of address.others.filter(one => one.state === 'FAULT')) {
    add(2, 'address.fault', [address.name, other.machine], sheet);
  }
}

function checkDatabase(database, listed, add) {
  const passive = ['standby', 'suspended'].includes(database.phase);
  const lost = database.members.map(member => listed.machines.get(member.node)).find(Boolean);
  let problem;
  if (!passive && !['serving', 'switching-over'].includes(database.phase)) problem = add(3, 'database.down', [database.name], null);
  else if (database.paused) add(1, 'database.paused', [database.name], null);
  else if (!passive && database.members.length > 1 && !database.protectedByReplica) problem = add(2, 'database.alone', [database.name], null, lost);
  for (const member of database.members.filter(one => one.problem)) {
    const own = add(2, 'database.member', [database.name, member.node, member.problem], null, listed.machines.get(member.node));
    problem ??= own;
  }
  if (problem && problem !== lost) listed.resources.set(database.name, problem);
}

function checkResources(resources, pools, listed, add) {
  const running = new Set(resources.filter(one => one.nodes.length > 0).map(one => one.id));
  const redundant = new Set(pools.filter(pool => pool.serving > 0).flatMap(pool => pool.servers.map(resourceOf)));
  for (const resource of resources) {
    const runs = running.has(resource.id);
    const sheet = ['resource', resource.id];
    const parent = listed.resources.get(resource.id) ?? (resource.nodes.length === 1 ? listed.machines.get(resource.nodes[0]) : null);
    const weight = runs || redundant.has(resource.id) ? 2 : 3;
    if (resource.trouble) add(weight, runs ? 'resource.failed' : 'resource.down', [resource.id, resource.trouble], sheet, parent);
    else if (!resource.managed) add(1, 'resource.unmanaged', [resource.id], sheet);
  }
}

/** Returns the ID that a platform file gives to the resource of a server. */
function resourceOf(server) {
  return `${server.pool}-${server.name}`;
}

/** Returns the problem of a server's machine, if that is down. A platform file names a server MACHINE-PORT. */
function lostMachineOf(server, listed) {
  return listed.machines.get(server.name) ?? listed.machines.get(server.name.replace(/-\d+$/, ''));
}

function checkPool(pool, listed, add) {
  const inState = state => pool.servers.filter(server => server.state === state);
  const sheet = servers => (servers.length === 1 ? ['server', pool.name, servers[0].name] : null);
  const list = servers => servers.slice(0, 3).map(server => server.name).join(', ') + (servers.length > 3 ? ', …' : '');
  const record = (servers, problem) => servers.forEach(server => listed.resources.set(resourceOf(server), problem));
  const byMachine = (all, report) => {
    for (const lost of new Set(all.map(server => lostMachineOf(server, listed)))) {
      const servers = all.filter(server => lostMachineOf(server, listed) === lost);
      record(servers, report(servers, lost));
    }
  };
  if (pool.state === 'down') {
    record(pool.servers, add(3, 'pool.down', [pool.name], sheet(pool.servers)));
  } else {
    byMachine(inState('down'), (down, lost) =>
      add(2, down.length === 1 ? 'server.down' : 'servers.down', [pool.name, list(down), down.length, pool.serving, pool.servers.length], sheet(down), lost));
  }
  byMachine(inState('failing'), (failing, lost) => add(2, 'servers.failing', [pool.name, list(failing)], sheet(failing), lost));
  const aside = inState('aside');
  if (aside.length > 0) add(1, 'servers.aside', [pool.name, list(aside)], sheet(aside));
}

function checkHost(one, dead, listed, add) {
  const sheet = ['machine', one.name];
  if (one.node?.state === 'UNCLEAN') listed.machines.set(one.name, add(3, 'node.unclean', [one.name], sheet));
  else if (one.state === 'down') listed.machines.set(one.name, add(2, one.node?.state === 'OFFLINE' ? 'node.offline' : 'machine.silent', [one.name], sheet));
  else if (one.node?.state === 'STANDBY') add(1, 'node.standby', [one.name], sheet);
  else if (one.node?.state === 'MAINTENANCE') add(1, 'node.maintenance', [one.name], sheet);
  // Links to a node that is down are covered by that node's problem.
  const cut = (one.node?.links ?? []).filter(link => !link.up && !dead.includes(link.to));
  if (one.state !== 'down') {
    for (const component of one.machine?.dead ?? []) add(2, 'process.dead', [one.name, component], sheet);
    for (const link of cut.slice(0, 3)) add(2, 'link', [one.name, link.to, link.network], sheet);
  }
  for (const proxy of one.machine?.proxies ?? []) {
    if (!one.machine.reachable) continue;
    if (proxy.connectionLimit > 0 && proxy.connections > NEARLY_FULL * proxy.connectionLimit) {
      add(2, 'proxy.full', [one.name, proxy.connections, proxy.connectionLimit], sheet);
    }
    for (const frontend of proxy.frontends.filter(part => part.status !== 'OPEN')) {
      add(frontend.status === 'FULL' ? 3 : 1, 'frontend.' + frontend.status.toLowerCase(), [one.name, frontend.name], sheet);
    }
  }
}
