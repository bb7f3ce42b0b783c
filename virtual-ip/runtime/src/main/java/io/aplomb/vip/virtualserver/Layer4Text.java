package io.aplomb.vip.virtualserver;

import io.aplomb.base.net.IpAddress;
import io.aplomb.host.metrics.PrometheusWriter;
import io.aplomb.host.metrics.PrometheusWriter.Metric;
import io.aplomb.vip.model.VirtualServer;
import io.aplomb.vip.model.VirtualServer.Service.Addresses;
import io.aplomb.vip.model.VirtualServer.Service.Mark;
import io.aplomb.vip.model.VirtualServer.SorryServer;
import io.aplomb.vip.virtualserver.Layer4Report.Server;
import io.aplomb.vip.virtualserver.Layer4Report.Service;
import java.util.List;
import java.util.Locale;

/**
 * Stateless formatters for the status of the virtual servers: plain text, keepalived's data dump
 * and Prometheus metrics.
 */
public final class Layer4Text {

    private Layer4Text() {}

    /** Returns the text for {@code aplomb vrrp --show}. */
    public static String text(Layer4Report report) {
        StringBuilder out = new StringBuilder();
        for (Service service : report.services()) {
            VirtualServer config = service.config();
            line(
                    out,
                    "%s: %s %s by %s, %s, weight %d of %d"
                            .formatted(
                                    service.name(),
                                    lower(config.scheduler()),
                                    config.forwarding(),
                                    service.engine(),
                                    service.hasQuorum() ? "has its quorum" : "no quorum",
                                    service.liveWeight(),
                                    service.servers().stream().mapToLong(Server::weight).sum()));
            for (Server server : service.servers()) {
                String state = server.alive() ? "up" : "down";
                line(
                        out,
                        "  %s: %s, weight %d"
                                .formatted(server.name(service), state, server.weight()));
            }
            SorryServer sorry = config.sorryServer();
            if (sorry != null) {
                String state = service.sorryServes() ? "serves" : "not needed";
                line(
                        out,
                        "  sorry server %s: %s"
                                .formatted(endpoint(sorry.address(), sorry.port()), state));
            }
        }
        return out.toString();
    }

    /**
     * Returns the server status part of {@code keepalived_check.data}, in the format of keepalived
     * 2.2.7.
     */
    public static String keepalivedData(Layer4Report report) {
        StringBuilder out = new StringBuilder("------< LVS Topology >------\n");
        for (Service service : report.services()) {
            line(out, " ------< Virtual server >------");
            head(out, service.config());
            VirtualServer config = service.config();
            line(out, "   lvs_sched = %s".formatted(lower(config.scheduler())));
            line(out, "   protocol = %s".formatted(config.protocol()));
            line(out, "   alpha is %s".formatted(onOff(config.alpha())));
            line(out, "   omega is %s".formatted(onOff(config.omega())));
            VirtualServer.Quorum quorum = config.quorum();
            line(
                    out,
                    "   quorum = %d, hysteresis = %d"
                            .formatted(quorum.weight(), quorum.hysteresis()));
            SorryServer sorry = config.sorryServer();
            if (sorry != null) {
                line(
                        out,
                        "   sorry server = %s".formatted(endpoint(sorry.address(), sorry.port())));
            }
            line(
                    out,
                    "   alive = %d"
                            .formatted(service.servers().stream().anyMatch(Server::alive) ? 1 : 0));
            line(out, "   quorum_state_up = %d".formatted(service.hasQuorum() ? 1 : 0));
            service.servers().forEach(server -> real(out, server));
        }
        return out.toString();
    }

    private static void head(StringBuilder out, VirtualServer config) {
        if (config.name().startsWith("group ")) {
            line(out, " VS GROUP = %s".formatted(config.name().substring("group ".length())));
            return;
        }
        switch (config.services().getFirst()) {
            case Mark mark -> line(out, " VS FWMARK = %d".formatted(mark.mark()));
            case Addresses at ->
                    line(out, " VS VIP = %s, VPORT = %d".formatted(at.first(), at.port()));
        }
    }

    private static void real(StringBuilder out, Server server) {
        line(out, "   ------< Real server >------");
        line(
                out,
                "   RIP = %s, RPORT = %d, WEIGHT = %d EFF WEIGHT = %d"
                        .formatted(
                                server.config().address(),
                                server.config().port(),
                                server.config().weight(),
                                server.weight()));
        line(out, "   forwarding method = %s".formatted(server.config().forwarding()));
        line(out, "   alive = %d".formatted(server.alive() ? 1 : 0));
    }

    /** Returns Prometheus metrics. The common keepalived exporter has no equivalents. */
    public static String metrics(Layer4Report report) {
        PrometheusWriter page = new PrometheusWriter();
        Metric quorum =
                page.gauge("aplomb_layer4_quorum", "1 while the virtual server has its quorum.");
        Metric up =
                page.gauge(
                        "aplomb_layer4_server_up",
                        "1 while all checks of the real server succeed.");
        Metric weight =
                page.gauge(
                        "aplomb_layer4_server_weight",
                        "Weight of the real server, whether it is up or not.");
        for (Service service : report.services()) {
            List<String> labels = List.of("virtual_server", service.name());
            quorum.add(service.hasQuorum() ? 1 : 0, labels);
            for (Server server : service.servers()) {
                up.add(server.alive() ? 1 : 0, labels, "real_server", server.name(service));
                weight.add(server.weight(), labels, "real_server", server.name(service));
            }
        }
        return page.text();
    }

    private static String endpoint(IpAddress address, int port) {
        return "[%s]:%d".formatted(address, port);
    }

    private static String onOff(boolean on) {
        return on ? "ON" : "OFF";
    }

    private static String lower(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    private static void line(StringBuilder out, String text) {
        out.append(text).append('\n');
    }
}
