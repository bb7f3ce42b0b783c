package io.aplomb.platform.apply;

import io.aplomb.api.platform.Action;
import io.aplomb.api.platform.MachineStatus;
import io.aplomb.api.platform.ProxyStatus.CertificateOrder;
import io.aplomb.api.platform.ProxyStatus.CertificateStatus;
import io.aplomb.platform.model.Entry;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.plan.Health;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The certificate that a site's balancers order, as {@code aplomb apply} obtains it. */
record EntryCertificate(Cluster cluster, Platform platform) {
    /** An authority usually takes some seconds, and 10 s for each name that does not answer. */
    private static final Duration ORDER_LIMIT = Duration.ofMinutes(3);

    /** A snapshot can be older than the balancers' configuration. */
    private static final Duration REFRESH_LIMIT = Duration.ofSeconds(10);

    /**
     * What the balancers have.
     *
     * @param missing the names for which browsers refuse the certificate
     * @param problem what the administrator should know, if a name is missing
     */
    record Result(List<String> missing, Optional<String> problem) {
        static final Result COMPLETE = new Result(List.of(), Optional.empty());
    }

    /**
     * Orders at once if a name is missing or the last order has failed, and waits for the result.
     */
    Result obtain(Consumer<String> out) throws IOException, InterruptedException {
        if (!(platform.entry().tls().orElse(null) instanceof Entry.Acme acme)
                || !acme.ordered()
                || !Health.isActive(cluster.snapshot())) {
            return Result.COMPLETE;
        }
        Optional<String> _ = cluster.poll(REFRESH_LIMIT, () -> outdated(acme));
        for (Map.Entry<String, CertificateOrder> each : orders().entrySet()) {
            if (!each.getValue().isComplete()) {
                out.accept("Ordering the certificate for " + String.join(", ", acme.domains()));
                cluster.act(new Action.OrderCertificates(each.getKey()));
                long endedMs = each.getValue().endedMs();
                Optional<String> _ =
                        cluster.poll(ORDER_LIMIT, () -> unfinished(each.getKey(), endedMs));
                break;
            }
        }
        return result();
    }

    private Optional<String> outdated(Entry.Acme acme) throws IOException {
        Map<String, CertificateOrder> orders = orders();
        return orders.isEmpty()
                        || orders.values().stream()
                                .anyMatch(each -> !each.names().equals(acme.domains()))
                ? Optional.of("the load balancers have not reported their certificate")
                : Optional.empty();
    }

    private Optional<String> unfinished(String machine, long endedMs) throws IOException {
        Map<String, CertificateOrder> orders = orders();
        CertificateOrder own = orders.get(machine);
        if (own != null && !own.isComplete() && own.endedMs() == endedMs) {
            return Optional.of("the authority has not answered");
        }
        return orders.values().stream().map(CertificateOrder::missing).distinct().count() > 1
                ? Optional.of("not all load balancers have the certificate")
                : Optional.empty();
    }

    private Result result() throws IOException {
        List<CertificateOrder> orders = List.copyOf(orders().values());
        List<String> missing =
                orders.stream().flatMap(each -> each.missing().stream()).distinct().toList();
        if (missing.isEmpty()) {
            return Result.COMPLETE;
        }
        String reason =
                orders.stream()
                        .filter(each -> !each.failure().isEmpty())
                        .max(Comparator.comparingLong(CertificateOrder::endedMs))
                        .map(CertificateOrder::failure)
                        .orElse("the authority has not answered yet");
        return new Result(
                missing,
                Optional.of(
                        ("everything else is applied, but there is no certificate for %s: %s\n"
                                        + "  check that the DNS leads only to %s, and that port 80 is open there; then run: aplomb apply")
                                .formatted(String.join(", ", missing), reason, addresses())));
    }

    private String addresses() {
        Entry entry = platform.entry();
        if (entry.external()) {
            return entry.balancers().stream()
                    .collect(Collectors.joining(" and ", "the load balancers on ", ""));
        }
        return entry.address() + entry.ipv6Address().map(other -> " and " + other).orElse("");
    }

    /** Returns the order of each balancer that answers. A generated entry has only one. */
    private Map<String, CertificateOrder> orders() throws IOException {
        Map<String, CertificateOrder> orders = new TreeMap<>();
        for (MachineStatus machine : cluster.snapshot().machines()) {
            for (CertificateStatus each : machine.certificates()) {
                if (machine.reachable() && each.order() != null) {
                    orders.put(machine.name(), each.order());
                }
            }
        }
        return orders;
    }
}
