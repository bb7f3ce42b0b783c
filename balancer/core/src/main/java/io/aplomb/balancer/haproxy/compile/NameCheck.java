package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.expr.Reference;
import io.aplomb.balancer.model.Proxy;
import io.aplomb.base.config.ConfigToken;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Check that every name is unique and every referenced name is defined. */
final class NameCheck {

    private final LoadContext load;
    private final List<ProxyDraft> proxies;
    private final Findings findings;
    private final Map<String, ProxyDraft> frontends = new TreeMap<>();
    private final Map<String, ProxyDraft> backends = new TreeMap<>();
    private final Set<String> tables = new TreeSet<>();

    NameCheck(LoadContext load, List<ProxyDraft> proxies, Findings findings) {
        this.load = load;
        this.proxies = proxies;
        this.findings = findings;
    }

    void check() {
        Map<Integer, ProxyDraft> ids = new HashMap<>();
        for (ProxyDraft proxy : proxies) {
            declare(proxy);
            ProxyDraft same = proxy.id == 0 ? null : ids.put(proxy.id, proxy);
            if (same != null) {
                findings.error(
                        Findings.nameOf(proxy.section),
                        "'%s' has the id %d of '%s'"
                                .formatted(proxy.section.label(), proxy.id, same.section.label()),
                        "give it another id");
            }
        }
        tables.addAll(load.shared().peerTables);
        proxies.forEach(this::backendsOf);
        load.shared().mirrors.forEach(this::mirror);
        load.expressions().uses().forEach(use -> reference(use.reference(), use.at()));
        Set<String> rings = load.shared().rings.keySet();
        load.shared().namedRings.forEach((at, name) -> known(at, "ring", name, rings));
        for (Expressions.TableUse use : load.expressions().ownTables()) {
            if (use.proxy().stickTable == null && !use.proxy().isDefaults()) {
                findings.error(
                        use.at(),
                        "'%s' has no stick-table".formatted(use.proxy().section.label()),
                        "add one, such as: stick-table type ip size 100k expire 30m; or name a"
                                + " table");
            }
        }
    }

    private void declare(ProxyDraft proxy) {
        ProxyDraft duplicate = null;
        if (proxy.hasFrontend()) {
            duplicate = frontends.putIfAbsent(proxy.name(), proxy);
        }
        if (proxy.hasBackend() && duplicate == null) {
            duplicate = backends.putIfAbsent(proxy.name(), proxy);
        }
        if (duplicate != null) {
            findings.error(
                    Findings.nameOf(proxy.section),
                    "'%s' has the name of '%s' at %s"
                            .formatted(
                                    proxy.section.label(),
                                    duplicate.section.label(),
                                    duplicate.section.position()),
                    "give it another name");
        }
        if (proxy.stickTable != null && !tables.add(proxy.name())) {
            findings.error(
                    Findings.nameOf(proxy.section),
                    "there are two stick-tables named '%s'".formatted(proxy.name()),
                    "give one of the sections another name");
        }
    }

    private void backendsOf(ProxyDraft proxy) {
        if (!proxy.hasFrontend()) {
            return;
        }
        ConfigToken fallback = proxy.frontend.defaultBackend;
        if (fallback != null) {
            backend(proxy, "default_backend", fallback);
        }
        proxy.frontend.namedBackends.forEach(name -> backend(proxy, "use_backend", name));
    }

    private void backend(ProxyDraft frontend, String directive, ConfigToken name) {
        ProxyDraft backend = backends.get(name.text());
        if (backend == null) {
            // Use HAProxy's exact message, which operators and scripts search for.
            findings.unknown(
                    name,
                    "'%s': unable to find required %s: '%s'"
                            .formatted(frontend.section.label(), directive, name.text()),
                    name.text(),
                    backends.keySet());
        } else if (backend.mode != frontend.mode
                && !(frontend.mode == Proxy.Mode.TCP && backend.mode == Proxy.Mode.HTTP)) {
            findings.error(
                    name,
                    "'%s' is in mode %s and cannot serve '%s' in mode %s"
                            .formatted(
                                    backend.section.label(),
                                    keyword(backend.mode),
                                    frontend.section.label(),
                                    keyword(frontend.mode)),
                    "give both the same mode");
        }
    }

    private void mirror(ConfigToken name) {
        ProxyDraft backend = backends.get(name.text());
        if (backend == null) {
            findings.missing(name, "backend", name.text(), backends.keySet());
        } else if (!backend.isHttp() || backend.backend.fastCgiApp != null) {
            findings.error(
                    name,
                    "requests cannot be mirrored to '%s'".formatted(backend.section.label()),
                    "name a backend in mode http whose servers speak HTTP");
        }
    }

    private static String keyword(Proxy.Mode mode) {
        return mode.name().toLowerCase(Locale.ROOT);
    }

    private void reference(Reference reference, ConfigToken at) {
        String name = reference.name();
        switch (reference.type()) {
            case FRONTEND -> known(at, "frontend", name, frontends.keySet());
            case BACKEND -> known(at, "backend", name, backends.keySet());
            case TABLE -> known(at, "stick-table", name, tables);
            case USER_LIST -> known(at, "userlist", name, load.shared().userLists.keySet());
            case SERVER -> server(at, name);
            default -> {}
        }
    }

    private void known(ConfigToken at, String what, String name, Set<String> names) {
        if (!names.contains(name)) {
            findings.missing(at, what, name, names);
        }
    }

    private void server(ConfigToken at, String name) {
        int slash = name.indexOf('/');
        if (slash < 0) {
            return;
        }
        @Nullable ProxyDraft backend = backends.get(name.substring(0, slash));
        if (backend == null) {
            findings.missing(at, "backend", name.substring(0, slash), backends.keySet());
            return;
        }
        String server = name.substring(slash + 1);
        List<String> servers = backend.backend.servers.stream().map(found -> found.name).toList();
        if (!servers.contains(server)) {
            findings.missing(at, "server", name, servers);
        }
    }
}
