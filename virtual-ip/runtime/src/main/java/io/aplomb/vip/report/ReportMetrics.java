package io.aplomb.vip.report;

import io.aplomb.vip.model.TrackScript;
import io.aplomb.vip.model.VirtualAddress;
import io.aplomb.vip.vrrp.router.RouterCounter;
import io.aplomb.vip.vrrp.track.TrackStatus;
import java.util.Locale;
import java.util.function.ToLongFunction;

/**
 * Formatter for Prometheus metrics in the text format. Metrics that the common keepalived exporter
 * provides have the same names, so that dashboards keep working; the others start with {@code
 * aplomb_vrrp}.
 */
public final class ReportMetrics {

    /** Content type of the Prometheus text format. */
    public static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

    private final NodeReport node;
    private final StringBuilder out = new StringBuilder();

    private ReportMetrics(NodeReport node) {
        this.node = node;
    }

    /** Returns the metrics page. */
    public static String text(NodeReport node) {
        ReportMetrics metrics = new ReportMetrics(node);
        metrics.head("keepalived_up", "gauge", "Whether the virtual IPs run.");
        metrics.out.append("keepalived_up 1\n");
        metrics.states();
        metrics.exporterCounters();
        metrics.aplombMetrics();
        metrics.scripts();
        return metrics.out.toString();
    }

    private void head(String name, String type, String help) {
        out.append("# HELP ").append(name).append(' ').append(help).append('\n');
        out.append("# TYPE ").append(name).append(' ').append(type).append('\n');
    }

    private void states() {
        head("keepalived_vrrp_state", "gauge", "0 init, 1 backup, 2 master, 3 fault.");
        for (RouterReport router : node.routers()) {
            int state = KeepalivedFormat.stateNumber(router.status().state());
            for (VirtualAddress address : router.instance().addresses()) {
                String more = ",ip_address=\"" + address.address() + "\"";
                sample("keepalived_vrrp_state", router, more, state);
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

    private void each(String name, ToLongFunction<RouterReport> metric) {
        String full = "keepalived_" + name;
        head(full, "counter", "As keepalived counts it.");
        node.routers().forEach(router -> sample(full, router, "", metric.applyAsLong(router)));
    }

    private void aplombMetrics() {
        head("aplomb_vrrp_effective_priority", "gauge", "Priority sent in adverts.");
        for (RouterReport router : node.routers()) {
            sample("aplomb_vrrp_effective_priority", router, "", router.status().priority());
        }
        count(
                "split_brains_total",
                "Episodes in which a second Master was detected.",
                RouterCounter.SPLIT_BRAINS);
        count("late_adverts_total", "Adverts sent too late.", RouterCounter.LATE_ADVERTS);
        count("faults_total", "Times it went to FAULT.", RouterCounter.FAULTS);
        head("aplomb_vrrp_discarded_total", "counter", "Adverts discarded, by reason.");
        for (RouterReport router : node.routers()) {
            router.discards()
                    .forEach(
                            (reason, count) ->
                                    sample(
                                            "aplomb_vrrp_discarded_total",
                                            router,
                                            ",reason=\""
                                                    + reason.name().toLowerCase(Locale.ROOT)
                                                    + "\"",
                                            count));
        }
    }

    private void count(String name, String help, RouterCounter count) {
        String full = "aplomb_vrrp_" + name;
        head(full, "counter", help);
        node.routers().forEach(router -> sample(full, router, "", router.count(count)));
    }

    private void scripts() {
        head("keepalived_script_status", "gauge", "1 good, 0 bad, absent before the first result.");
        for (TrackScript script : node.config().scripts()) {
            TrackStatus status = node.script(script.name());
            if (!status.equals(TrackStatus.UNKNOWN)) {
                out.append("keepalived_script_status{name=\"")
                        .append(escaped(script.name()))
                        .append("\"} ")
                        .append(status.equals(TrackStatus.UP) ? 1 : 0)
                        .append('\n');
            }
        }
    }

    private void sample(String name, RouterReport router, String more, long value) {
        out.append(name)
                .append("{iname=\"")
                .append(escaped(router.name()))
                .append("\",intf=\"")
                .append(escaped(router.addressInterface()))
                .append("\",vrid=\"")
                .append(router.instance().virtualRouterId())
                .append('"')
                .append(more)
                .append("} ")
                .append(value)
                .append('\n');
    }

    /** Escapes a label value for the Prometheus text format. */
    private static String escaped(String text) {
        return text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
    }
}
