package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.expr.acl.GuardedList;
import io.aplomb.balancer.expr.log.LogFormat;
import io.aplomb.balancer.model.BackendPart;
import io.aplomb.balancer.model.BackendPart.HttpReuse;
import io.aplomb.balancer.model.Bind;
import io.aplomb.balancer.model.Captures;
import io.aplomb.balancer.model.CookiePersistence;
import io.aplomb.balancer.model.EndpointSpec;
import io.aplomb.balancer.model.ErrorReplies;
import io.aplomb.balancer.model.HoldLimits;
import io.aplomb.balancer.model.LogForward;
import io.aplomb.balancer.model.LogRing;
import io.aplomb.balancer.model.LogServices;
import io.aplomb.balancer.model.LogSettings;
import io.aplomb.balancer.model.LogTarget;
import io.aplomb.balancer.model.Monitor;
import io.aplomb.balancer.model.PeersSection;
import io.aplomb.balancer.model.Proxy;
import io.aplomb.balancer.model.ProxyConfig;
import io.aplomb.balancer.model.RouteName;
import io.aplomb.balancer.model.RuleSets;
import io.aplomb.balancer.model.RuntimeParser;
import io.aplomb.balancer.model.Server;
import io.aplomb.balancer.model.StatsPage;
import io.aplomb.balancer.model.StatsSocket;
import io.aplomb.balancer.model.StickRule;
import io.aplomb.balancer.model.StickTableSpec;
import io.aplomb.balancer.model.UniqueId;
import io.aplomb.balancer.model.UseBackend;
import io.aplomb.base.config.ConfigToken;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Builder that converts validated drafts into the immutable model. */
final class Assembler {

    private final LoadContext load;

    /** Tables in which stick rules store servers. */
    private final Set<String> serverTables = new HashSet<>();

    Assembler(LoadContext load) {
        this.load = load;
    }

    ProxyConfig build(
            List<ProxyDraft> drafts, Map<String, String> environment, RuntimeParser parser) {
        Set<Integer> taken = new HashSet<>();
        drafts.forEach(draft -> taken.add(draft.id));
        drafts.forEach(draft -> collectServerTables(draft.backend.stickRules));
        List<Proxy> proxies = new ArrayList<>();
        // In HAProxy, the runtime sockets form a frontend, which takes the first ID.
        int next = load.global().statsSockets.isEmpty() ? 1 : 2;
        for (ProxyDraft draft : drafts) {
            if (draft.id == 0) {
                next = nextFreeId(taken, next);
                draft.id = next;
            }
            next++;
            proxies.add(proxy(draft));
        }
        load.global().logTargets.replaceAll(this::inRing);
        return new ProxyConfig(
                load.global().build(),
                proxies,
                peers(),
                load.shared().userLists,
                List.copyOf(load.shared().caches.values()),
                logs(),
                List.copyOf(load.shared().resolvers.values()),
                load.global().httpClient.build(load.shared().resolvers),
                withSockets(environment),
                load.expressions().patterns(),
                List.copyOf(load.shared().acmeCertificates.values()),
                parser,
                null);
    }

    /** Adds {@code HAPROXY_CLI}, through which programs find the runtime sockets (manual 2.3). */
    private Map<String, String> withSockets(Map<String, String> environment) {
        Map<String, String> all = new HashMap<>(environment);
        if (!load.global().statsSockets.isEmpty()) {
            all.put(
                    "HAPROXY_CLI",
                    load.global().statsSockets.stream()
                            .map(StatsSocket::address)
                            .collect(Collectors.joining(";")));
        }
        return all;
    }

    private void collectServerTables(List<StickRule> rules) {
        for (StickRule rule : rules) {
            if (rule.kind() != StickRule.Kind.MATCH) {
                serverTables.add(rule.table());
            }
        }
    }

    private StickTableSpec table(StickTableSpec spec) {
        return serverTables.contains(spec.name()) ? spec.withServerStores() : spec;
    }

    private Map<String, PeersSection> peers() {
        Map<String, PeersSection> all = new LinkedHashMap<>();
        for (PeersSection section : load.shared().peers.values()) {
            List<StickTableSpec> tables = section.tables().stream().map(this::table).toList();
            all.put(
                    section.name(),
                    new PeersSection(
                            section.name(),
                            section.localPeer(),
                            section.bind(),
                            section.peers(),
                            tables,
                            inRings(section.log()),
                            section.updatesAtOnce()));
        }
        return all;
    }

    /**
     * Reserves and returns the first free ID at or after {@code from}. As in HAProxy, a line with
     * an explicit {@code id} also consumes a number.
     */
    private static int nextFreeId(Set<Integer> taken, int from) {
        int number = from;
        while (!taken.add(number)) {
            number++;
        }
        return number;
    }

    Proxy proxy(ProxyDraft draft) {
        load.expressions().enterSection(draft.acls);
        if (draft.disabled) {
            draft.backend.disable();
            draft.flags.remove(Flag.PERSIST);
        }
        return new Proxy(
                draft.id,
                draft.idForced,
                draft.name(),
                Proxy.Kind.valueOf(draft.section.kind().name()),
                draft.section.position(),
                draft.mode,
                draft.disabled,
                draft.description,
                draft.timeouts.build(),
                draft.http.build(draft.flags, draft.backend.fastCgiApp != null),
                log(draft),
                rules(draft),
                draft.errors.isEmpty() ? ErrorReplies.NONE : new ErrorReplies(draft.errors),
                draft.disabled || !draft.readsHttp() ? StatsPage.NONE : draft.stats.build(),
                draft.stickTable == null ? null : table(draft.stickTable),
                draft.hasFrontend() ? frontend(draft) : null,
                draft.hasBackend() ? backend(draft) : null);
    }

    private RuleSets rules(ProxyDraft draft) {
        if (draft.disabled) {
            // A frontend can still select a disabled backend, and must then get a 503 rather than
            // a rule's response.
            return new RulesDraft().build();
        }
        if (load.global().rejectsPrivilegedPorts && draft.hasFrontend()) {
            draft.rules.tcpRequestConnection.addFirst(load.expressions().ofPrivilegedPorts(draft));
        }
        return draft.rules.build();
    }

    private LogSettings log(ProxyDraft draft) {
        List<LogTarget> targets = new ArrayList<>(draft.log.targets);
        if (draft.log.useGlobal) {
            targets.addAll(load.global().logTargets);
        }
        return new LogSettings(
                inRings(targets),
                load.expressions().logLine(draft.log),
                format(draft.log.errorFormat),
                format(draft.log.structuredData),
                draft.log.tag,
                draft.flags.contains(Flag.DONT_LOG_NULL),
                draft.flags.contains(Flag.DONT_LOG_NORMAL),
                draft.flags.contains(Flag.LOG_ASAP),
                draft.flags.contains(Flag.LOG_SEPARATE_ERRORS),
                draft.mail.build(load.shared().mailers, load.options().hostName()));
    }

    private LogServices logs() {
        List<LogForward> forwards =
                load.shared().logForwards.values().stream().map(this::forward).toList();
        return new LogServices(List.copyOf(load.shared().rings.values()), forwards);
    }

    private LogForward forward(LogForwardDraft draft) {
        List<LogTarget> targets = new ArrayList<>(draft.targets);
        if (draft.useGlobal) {
            targets.addAll(load.global().forwardTargets);
        }
        return new LogForward(
                draft.name,
                binds(draft.binds, draft.backlog),
                binds(draft.datagramBinds, draft.backlog),
                inRings(targets),
                draft.maxConn,
                draft.clientTimeoutMs);
    }

    private List<Bind> binds(List<BindDraft> drafts, int backlog) {
        List<Bind> binds = new ArrayList<>();
        for (BindDraft draft : drafts) {
            draft.backlog = draft.backlog == 0 ? backlog : draft.backlog;
            for (EndpointSpec endpoint : draft.endpoints) {
                binds.add(draft.build(endpoint, binds.size() + 1, load.global()));
            }
        }
        return binds;
    }

    /** Applies each ring's own format and length limit to the targets that name it. */
    private List<LogTarget> inRings(List<LogTarget> targets) {
        return targets.stream().map(this::inRing).toList();
    }

    private LogTarget inRing(LogTarget target) {
        LogRing ring =
                target.destination() instanceof LogTarget.Destination.Ring(String name)
                        ? load.shared().rings.getOrDefault(name, LogRing.BUILT_IN)
                        : null;
        return ring == null
                ? target
                : new LogTarget(
                        target.destination(),
                        ring.format(),
                        Math.min(target.maxLength(), ring.maxLength()),
                        target.facility(),
                        target.maxLevel(),
                        target.minLevel(),
                        target.sampling());
    }

    private @Nullable LogFormat format(@Nullable ConfigToken token) {
        return token == null ? null : load.expressions().logFormat(token);
    }

    private Proxy.FrontendPart frontend(ProxyDraft draft) {
        FrontendDraft frontend = draft.frontend;
        return new Proxy.FrontendPart(
                binds(frontend),
                frontend.maxConn > 0 ? frontend.maxConn : load.options().frontendMaxConn(),
                frontend.rateLimitSessions,
                frontend.backlog,
                frontend.defaultBackend == null ? null : frontend.defaultBackend.text(),
                GuardedList.of(frontend.useBackends, UseBackend::condition),
                new Captures(
                        frontend.requestCaptures,
                        frontend.responseCaptures,
                        frontend.cookieCapture),
                frontend.monitorUri == null
                        ? null
                        : new Monitor(frontend.monitorUri, frontend.monitorFail),
                uniqueId(frontend),
                draft.flags.contains(Flag.SOCKET_STATS));
    }

    private @Nullable UniqueId uniqueId(FrontendDraft frontend) {
        ConfigToken format = frontend.uniqueIdFormat;
        return format == null
                ? null
                : new UniqueId(load.expressions().uniqueId(format), frontend.uniqueIdHeader);
    }

    private List<Bind> binds(FrontendDraft frontend) {
        Set<Integer> taken = new HashSet<>();
        frontend.binds.forEach(bind -> taken.add(bind.id));
        frontend.shareThreads();
        List<Bind> binds = new ArrayList<>();
        int next = 1;
        for (BindDraft draft : frontend.binds) {
            for (EndpointSpec endpoint : draft.endpoints) {
                boolean explicit = draft.id > 0 && draft.endpoints.size() == 1;
                if (!explicit) {
                    next = nextFreeId(taken, next);
                }
                binds.add(
                        draft.build(endpoint, explicit ? draft.id : next, load.global(), frontend));
                next++;
            }
        }
        return binds;
    }

    private BackendPart backend(ProxyDraft draft) {
        BackendDraft backend = draft.backend;
        List<Server> servers = servers(backend);
        return new BackendPart(
                backend.balance,
                backend.hashType,
                servers,
                backend.useServers,
                cookie(backend),
                backend.persistRules,
                backend.rdpCookie,
                backend.stickRules,
                backend.check.build(
                        draft.flags.contains(Flag.LOG_HEALTH_CHECKS), listener(draft.frontend)),
                backend.retries,
                backend.retryOn,
                backend.redispatchInterval,
                backend.fullConn,
                draft.flags.contains(Flag.ALL_BACKUPS),
                draft.flags.contains(Flag.PERSIST),
                draft.flags.contains(Flag.PREFER_LAST_SERVER),
                draft.flags.contains(Flag.CHECK_CACHE),
                reuse(backend),
                backend.resilience(),
                serverStateFile(draft),
                backend.serversFile,
                backend.fastCgiApp == null
                        ? null
                        : load.shared().fastCgiApps.get(backend.fastCgiApp.text()),
                hold(backend, servers),
                backend.pgsqlSessions != null,
                backend.pgsqlSecure,
                backend.valkeyBarrier != null,
                backend.closeWebSockets);
    }

    private static @Nullable HoldLimits hold(BackendDraft backend, List<Server> servers) {
        boolean routed =
                servers.stream()
                        .anyMatch(server ->
                                server.naming() != null
                                        && RouteName.of(server.naming().name()) != null);
        return routed && backend.hold == null && !backend.holdDisabled
                ? HoldLimits.FOR_ROUTES
                : backend.hold;
    }

    /** Returns the server state file (manual 4.2 "load-server-state-from-file"). */
    private @Nullable String serverStateFile(ProxyDraft draft) {
        String file =
                switch (draft.backend.serverStateOrigin) {
                    case "global" -> load.global().serverStateFile;
                    case "local" ->
                            Objects.requireNonNullElse(draft.backend.serverStateName, draft.name());
                    default -> null;
                };
        String base = load.global().serverStateBase;
        return file == null || base == null || file.startsWith("/") ? file : base + "/" + file;
    }

    /**
     * Returns the reuse policy. FastCGI defaults to {@code always}, because an idle connection
     * occupies an application worker.
     */
    private static HttpReuse reuse(BackendDraft backend) {
        HttpReuse defaultPolicy = backend.fastCgiApp == null ? HttpReuse.SAFE : HttpReuse.ALWAYS;
        return backend.httpReuse == null ? defaultPolicy : backend.httpReuse;
    }

    private static @Nullable EndpointSpec listener(FrontendDraft frontend) {
        return frontend.binds.stream()
                .flatMap(bind -> bind.endpoints.stream())
                .filter(endpoint -> !(endpoint instanceof EndpointSpec.Descriptor))
                .findFirst()
                .orElse(null);
    }

    private static @Nullable CookiePersistence cookie(BackendDraft backend) {
        CookiePersistence cookie = backend.cookie;
        return cookie == null
                ? null
                : cookie.withDynamic(backend.dynamicCookie, backend.dynamicCookieKey);
    }

    private List<Server> servers(BackendDraft backend) {
        ServerDraft onlyTarget = backend.onlyTarget();
        if (onlyTarget != null) {
            // With weight 0, a server still serves the clients that stick to it.
            backend.servers.forEach(server -> server.weight = 0);
            backend.servers.add(onlyTarget);
        }
        Set<Integer> taken = new HashSet<>();
        backend.servers.forEach(server -> taken.add(server.id));
        ServerDraft.BackendContext context = context(backend);
        List<Server> servers = new ArrayList<>();
        int next = 1;
        for (ServerDraft draft : backend.servers) {
            if (draft.id == 0) {
                next = nextFreeId(taken, next);
                draft.id = next;
            }
            next++;
            servers.add(draft.build(context));
        }
        return servers;
    }

    ServerDraft.BackendContext context(BackendDraft backend) {
        return new ServerDraft.BackendContext(load.global().tls(), load.global().kernel, backend);
    }
}
