package io.aplomb.platform.plan;

import io.aplomb.platform.compile.BalancerFile;
import io.aplomb.platform.compile.Definition;
import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.compile.Instance;
import io.aplomb.platform.model.Application;
import io.aplomb.platform.model.Entry;
import io.aplomb.platform.model.Isolation;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The part of a plan that asks for confirmation if a URL that works would no longer work. No health
 * check finds such a change, because the checks follow the file. Not thread-safe.
 */
record ClientAccess(Draft draft) {
    void check() {
        draft.obstacles.addAll(draft.observed.addressProblems());
        Optional<Definition> address = Definition.find(draft.observed.cib(), Desired.ADDRESS);
        address.ifPresent(this::address);
        if (address.isEmpty() && entry().external()) {
            externalMachines();
        }
        ipv6();
        ports();
        staging();
        installed().forEach(this::certificate);
        Instance.all(draft.observed.cib()).stream()
                .filter(each -> !each.isFileServer())
                .forEach(this::application);
    }

    private Entry entry() {
        return draft.desired.platform().entry();
    }

    private BalancerFile installed(String machine) {
        return new BalancerFile(draft.observed.file(machine, Desired.HAPROXY));
    }

    /** The replacement of a file that {@code apply} has not written has its own confirmation. */
    private List<BalancerFile> installed() {
        return new TreeSet<>(draft.observed.machines().keySet())
                .stream()
                        .map(this::installed)
                        .filter(each -> each.text().contains(Desired.MARKER))
                        .toList();
    }

    private List<BalancerFile> planned() {
        return entry().balancers().stream()
                .map(each -> new BalancerFile(draft.desired.file(each, Desired.HAPROXY)))
                .toList();
    }

    /** An address that fails to start has no clients, so the way back needs no confirmation. */
    private void address(Definition known) {
        if (Health.hasFailed(draft.observed.snapshot(), Desired.ADDRESS)) {
            return;
        }
        Map<String, String> before = known.parameters();
        Map<String, String> after =
                draft.desired.address().map(Definition::parameters).orElse(Map.of());
        String former = before.get("ip");
        if (!Objects.equals(former, after.get("ip"))) {
            draft.confirm(
                    "address",
                    "the site no longer answers at %s, and its clients must use %s"
                            .formatted(
                                    former, after.getOrDefault("ip", "the machines' addresses")));
        } else if (Stream.of("cidr_netmask", "nic")
                .anyMatch(name -> !Objects.equals(before.get(name), after.get(name)))) {
            draft.confirm(
                    "address",
                    "%s gets another prefix length or moves in another way, which must suit the network"
                            .formatted(former));
        }
    }

    private void ipv6() {
        Optional<String> former =
                Definition.find(draft.observed.cib(), Desired.IPV6_ADDRESS)
                        .map(known -> known.parameters().get("ip"));
        if (Health.hasFailed(draft.observed.snapshot(), Desired.IPV6_ADDRESS)) {
            return;
        }
        if (former.isPresent() && !former.equals(entry().ipv6Address().map(Object::toString))) {
            draft.confirm("ipv6", "the site no longer answers at " + former.get());
        } else if (installed().stream().anyMatch(BalancerFile::hasIpv6)
                && planned().stream().noneMatch(BalancerFile::hasIpv6)) {
            draft.confirm("ipv6", "the site no longer answers through IPv6");
        }
    }

    private void staging() {
        boolean limited = installed().stream().anyMatch(BalancerFile::limitsClients);
        boolean limits = planned().stream().anyMatch(BalancerFile::limitsClients);
        if (limits && !limited && installed().stream().anyMatch(each -> !each.ports().isEmpty())) {
            draft.confirm(
                    "clients",
                    "as a staging platform, the site answers only its machines and 'staging.clients'; a real platform needs 'staging: none'");
        } else if (limited && !limits) {
            draft.confirm("public", "the staging platform answers every client");
        }
        if (draft.desired
                        .platform()
                        .staging()
                        .flatMap(Isolation::clients)
                        .filter(List::isEmpty)
                        .isPresent()
                && !limited) {
            draft.notes.add(
                    "this staging platform answers only its own machines; name your addresses in 'staging.clients'");
        }
    }

    private void externalMachines() {
        for (String machine : new TreeSet<>(draft.observed.machines().keySet())) {
            BalancerFile file = installed(machine);
            if (file.text().contains(Desired.MARKER)
                    && !file.ports().isEmpty()
                    && !entry().on().contains(machine)
                    && draft.desired.platform().machines().containsKey(machine)) {
                draft.confirm(
                        "entry:" + machine,
                        "%s no longer answers the clients that your balancer or DNS sends to it"
                                .formatted(machine));
            }
        }
    }

    private void ports() {
        Set<Integer> lost = ports(installed(), Instance.all(draft.observed.cib()));
        lost.removeAll(ports(planned(), draft.desired.instances()));
        for (int port : lost) {
            draft.confirm("port:" + port, "the site no longer answers on port " + port);
        }
    }

    /** Without a balancer, the clients use the port of the instance that has the address. */
    private static Set<Integer> ports(List<BalancerFile> files, List<Instance> instances) {
        Set<Integer> ports = new TreeSet<>();
        files.forEach(each -> ports.addAll(each.ports()));
        instances.stream()
                .filter(each -> each.machine().isEmpty() && !each.isSingle())
                .forEach(each -> ports.add(each.port()));
        return ports;
    }

    private void certificate(BalancerFile before) {
        for (BalancerFile after : planned()) {
            if (!before.ports().contains(Entry.HTTPS_PORT)
                    || !after.ports().contains(Entry.HTTPS_PORT)) {
                continue;
            }
            List<String> lost =
                    before.domains().stream()
                            .filter(each -> !after.domains().contains(each))
                            .toList();
            if (!before.authority().equals(after.authority())) {
                draft.confirm(
                        "tls",
                        "the certificate comes from %s, and clients refuse the site unless it is valid for them"
                                .formatted(after.authority().orElse("your file")));
            } else if (!lost.isEmpty()) {
                draft.confirm(
                        "tls", "the certificate is no longer valid for " + String.join(", ", lost));
            }
        }
    }

    private void application(Instance instance) {
        String name = instance.application();
        Optional<Application> wanted =
                draft.desired.platform().applications().stream()
                        .filter(each -> each.name().equals(name))
                        .findFirst();
        if (wanted.isEmpty()) {
            draft.confirm(
                    "application:" + name,
                    "%s stops; its data stays, and an application of another name does not get its directory"
                            .formatted(name));
        } else if (entry().balanced() && entry().haproxy().isEmpty()) {
            installed().stream()
                    .filter(each -> each.routes(name))
                    .forEach(each -> route(wanted.get(), each.hosts(name), each.path(name)));
        }
    }

    private void route(Application application, List<String> hosts, String path) {
        Application.Routing next = application.routing();
        if (!hosts.stream().allMatch(next::answers) || !next.path().equals(path)) {
            draft.confirm(
                    "route:" + application.name(),
                    "%s moves from %s%s/ to %s%s/"
                            .formatted(
                                    application.name(),
                                    String.join(",", hosts),
                                    path,
                                    next.hosts().isEmpty() ? "*" : String.join(",", next.hosts()),
                                    next.path()));
        }
    }
}
