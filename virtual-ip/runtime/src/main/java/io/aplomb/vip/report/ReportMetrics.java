package io.aplomb.vip.report;

import io.aplomb.host.metrics.PrometheusWriter;
import io.aplomb.host.metrics.PrometheusWriter.Metric;
import io.aplomb.vip.model.TrackScript;
import io.aplomb.vip.model.VirtualAddress;
import io.aplomb.vip.vrrp.router.RouterCounter;
import io.aplomb.vip.vrrp.track.TrackStatus;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/**
 * Formatter for Prometheus metrics in the text format. Metrics that the common keepalived exporter
 * provides have the same names, so that dashboards keep working; the others start with {@code
 * aplomb_vrrp}.
 */
public final class ReportMetrics {

    private final NodeReport node;
    private final PrometheusWriter page = new PrometheusWriter();

    private ReportMetrics(NodeReport node) {
        this.node = node;
    }

    /** Returns the metrics page. */
    public static String text(NodeReport node) {
        ReportMetrics metrics = new ReportMetrics(node);
        metrics.page.gauge("keepalived_up", "Whether the virtual IPs run.").add(1, List.of());
        metrics.states();
        metrics.exporterCounters();
        metrics.aplombMetrics();
        metrics.scripts();
        return metrics.page.text();
    }

    private void states() {
        Metric metric = page.gauge("keepalived_vrrp_state", "0 init, 1 backup, 2 master, 3 fault.");
        for (RouterReport router : node.routers()) {
            int state = KeepalivedFormat.stateNumber(router.status().state());
            for (VirtualAddress address : router.instance().addresses()) {
                metric.add(state, labels(router), "ip_address", address.address().toString());
            }
        }
    }

    private void exporterCounters() {
        each(
                "advertisements_received_total",
                router -> router.count(RouterCounter.ADVERTS_RECEIVED));
        each("advertisements_sent_total", router -> router.count(RouterCounter.ADVERTS_SENT));
        each("become_master_total", router -> router.count(RouterCounter.BECAME_MASTER));
        each("release_master_total", router -> router.count(RouterCounter.LEFT_MASTER));
        each("packet_length_errors_total", PacketErrors.LENGTH::of);
        each("ip_ttl_errors_total", PacketErrors.TTL::of);
        each("invalid_type_received_total", PacketErrors.INVALID_TYPE::of);
        each("advertisements_interval_errors_total", PacketErrors.INTERVAL::of);
        each("address_list_errors_total", PacketErrors.ADDRESS_LIST::of);
        each("authentication_invalid_total", PacketErrors.AUTHENTICATION_INVALID::of);
        each("authentication_mismatch_total", PacketErrors.AUTHENTICATION_MISMATCH::of);
        each("authentication_failure_total", PacketErrors.AUTHENTICATION_FAILURE::of);
        each(
                "priority_zero_received_total",
                router -> router.count(RouterCounter.RESIGNATIONS_RECEIVED));
        each("priority_zero_sent_total", router -> router.count(RouterCounter.RESIGNATIONS_SENT));
    }

    private void each(String name, ToDoubleFunction<RouterReport> value) {
        perRouter(page.counter("keepalived_" + name, "As keepalived counts it."), value);
    }

    private void aplombMetrics() {
        perRouter(
                page.gauge("aplomb_vrrp_effective_priority", "Priority sent in adverts."),
                router -> router.status().priority());
        count(
                "split_brains_total",
                "Episodes in which a second Master was detected.",
                RouterCounter.SPLIT_BRAINS);
        count("late_adverts_total", "Adverts sent too late.", RouterCounter.LATE_ADVERTS);
        count("faults_total", "Times it went to FAULT.", RouterCounter.FAULTS);
        Metric discarded =
                page.counter("aplomb_vrrp_discarded_total", "Adverts discarded, by reason.");
        for (RouterReport router : node.routers()) {
            for (var discard : router.discards().entrySet()) {
                String reason = discard.getKey().name().toLowerCase(Locale.ROOT);
                discarded.add(discard.getValue().doubleValue(), labels(router), "reason", reason);
            }
        }
    }

    private void count(String name, String help, RouterCounter count) {
        perRouter(page.counter("aplomb_vrrp_" + name, help), router -> router.count(count));
    }

    private void scripts() {
        Metric metric =
                page.gauge(
                        "keepalived_script_status",
                        "1 good, 0 bad, absent before the first result.");
        for (TrackScript script : node.config().scripts()) {
            TrackStatus status = node.script(script.name());
            if (!status.equals(TrackStatus.UNKNOWN)) {
                metric.add(status.equals(TrackStatus.UP) ? 1 : 0, List.of("name", script.name()));
            }
        }
    }

    private void perRouter(Metric metric, ToDoubleFunction<RouterReport> value) {
        node.routers().forEach(router -> metric.add(value.applyAsDouble(router), labels(router)));
    }

    private static List<String> labels(RouterReport router) {
        String id = Integer.toString(router.instance().virtualRouterId());
        return List.of("iname", router.name(), "intf", router.addressInterface(), "vrid", id);
    }
}
