package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.model.FastCgiApp;
import io.aplomb.base.config.ConfigToken;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Check that a backend's FastCGI application and its servers are consistent (manual 10.1.2). */
final class FastCgiCheck {

    private FastCgiCheck() {}

    static void check(ProxyDraft proxy, Map<String, FastCgiApp> applications, Findings findings) {
        List<ConfigToken> servers = new ArrayList<>();
        for (ServerDraft server : proxy.backend.servers) {
            if (server.fastCgiAt != null) {
                servers.add(server.fastCgiAt);
            }
            ConfigToken check = server.check.protocolAt;
            if (check != null && check.is("fcgi") && proxy.backend.fastCgiApp == null) {
                servers.add(check);
            }
        }
        ConfigToken name = proxy.backend.fastCgiApp;
        if (name == null && proxy.backend.check.connectsToApplication()) {
            servers.add(Findings.nameOf(proxy.section));
        }
        if (name == null) {
            for (ConfigToken server : servers) {
                findings.error(
                        server,
                        "'%s' names no application for its FastCGI servers"
                                .formatted(proxy.section.label()),
                        "add: use-fcgi-app NAME, and a section: fcgi-app NAME");
            }
            return;
        }
        if (!applications.containsKey(name.text())) {
            findings.missing(name, "fcgi-app", name.text(), applications.keySet());
        }
        if (!proxy.isHttp()) {
            findings.error(
                    name,
                    "'%s' is in mode tcp, but FastCGI requires mode http"
                            .formatted(proxy.section.label()),
                    "add: mode http");
        }
        if (servers.isEmpty()) {
            findings.error(
                    name,
                    "no server of '%s' speaks FastCGI".formatted(proxy.section.label()),
                    "add to the server: proto fcgi");
        }
    }
}
