package io.aplomb.doctor.check;

import io.aplomb.api.platform.DatabaseStatus;
import io.aplomb.balancer.model.Bind;
import io.aplomb.balancer.model.EndpointSpec;
import io.aplomb.balancer.model.Proxy;
import io.aplomb.base.text.PartNames;
import io.aplomb.cluster.controller.Member;
import io.aplomb.cluster.join.HostClient;
import io.aplomb.doctor.facts.Configurations;
import io.aplomb.doctor.facts.ProxyFile;
import io.aplomb.doctor.facts.RequiredPort;
import io.aplomb.doctor.facts.RouterFile;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Derives from a machine's configurations the ports on which it must be reachable. */
public final class RequiredPorts {
    private RequiredPorts() {}

    /** Returns the distinct required ports, sorted by protocol and port. */
    public static List<RequiredPort> of(Configurations configurations, String machine) {
        List<RequiredPort> all = new ArrayList<>();
        // These come first, so that they replace the same ports without senders.
        configurations
                .internalPorts()
                .forEach(port -> all.add(new RequiredPort(port, "the platform's machines")));
        for (RouterFile file : configurations.routers()) {
            if (file.config() != null && !file.config().instances().isEmpty()) {
                all.add(new RequiredPort("vrrp", 0, "the other virtual routers"));
            }
        }
        for (ProxyFile file : configurations.proxies()) {
            for (Bind bind : binds(file)) {
                if (bind.endpoint() instanceof EndpointSpec.Inet(var address, var port)
                        && (address == null || !address.isLoopback())) {
                    all.add(new RequiredPort("tcp", port, "clients of the load balancer"));
                }
            }
        }
        for (Member member : configurations.members()) {
            if (member.name().equals(machine)) {
                all.add(new RequiredPort("tcp", HostClient.PORT, "other machines' daemons"));
                all.add(new RequiredPort("tcp", member.linkPort(), "the cluster's links"));
                all.add(new RequiredPort("udp", member.linkPort(), "the cluster's heartbeats"));
                all.add(new RequiredPort("tcp", member.storePort(), "the cluster's store"));
            }
        }
        for (DatabaseStatus database : configurations.databases()) {
            if (database.members().stream().anyMatch(each -> each.node().equals(machine))) {
                String users =
                        "clients and replicas of " + PartNames.of("database", database.name());
                database.ports().forEach(port -> all.add(new RequiredPort("tcp", port, users)));
            }
            String servers = "the servers of " + PartNames.of("database", database.name());
            database.arbitrator()
                    .filter(each -> each.node().equals(machine))
                    .ifPresent(each -> all.add(new RequiredPort("tcp", each.port(), servers)));
        }
        TreeMap<String, RequiredPort> distinct = new TreeMap<>();
        all.forEach(each -> distinct.putIfAbsent(each.text(), each));
        return distinct.values().stream().sorted().toList();
    }

    /** Returns a load balancer's listeners; empty if its configuration is invalid. */
    static List<Bind> binds(ProxyFile file) {
        List<Bind> binds = new ArrayList<>();
        if (file.config() != null) {
            for (Proxy proxy : file.config().proxies()) {
                if (proxy.frontend() != null && !proxy.disabled()) {
                    binds.addAll(proxy.frontend().binds());
                }
            }
        }
        return binds;
    }
}
