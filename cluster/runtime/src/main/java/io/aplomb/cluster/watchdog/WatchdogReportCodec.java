package io.aplomb.cluster.watchdog;

import io.aplomb.cluster.lease.LeaseExpiryPolicy;
import java.util.Locale;

/** Encodes and decodes watchdog reports as protocol lines. */
final class WatchdogReportCodec {

    private WatchdogReportCodec() {}

    static String write(WatchdogReport report) {
        return line(report).toString();
    }

    private static ProtocolLine line(WatchdogReport report) {
        return switch (report) {
            case WatchdogReport.Ready(int pid, String notes) ->
                    new ProtocolLine.Builder("ready").add("pid", pid).add("notes", notes).build();
            case WatchdogReport.Acknowledged(long number) ->
                    new ProtocolLine.Builder("seen").add("number", number).build();
            case WatchdogReport.Lapsed(LeaseExpiryPolicy policy, long lateMs) ->
                    new ProtocolLine.Builder("lapsed")
                            .add("policy", policy.name().toLowerCase(Locale.ROOT))
                            .add("late", lateMs)
                            .build();
            case WatchdogReport.Stopped(String id, int rc, long ms) ->
                    new ProtocolLine.Builder("stopped")
                            .add("id", id)
                            .add("rc", rc)
                            .add("ms", ms)
                            .build();
            case WatchdogReport.Demoted(String id, long ms) ->
                    new ProtocolLine.Builder("demoted").add("id", id).add("ms", ms).build();
            case WatchdogReport.AllStopped(int failed, long ms) ->
                    new ProtocolLine.Builder("all-stopped")
                            .add("failed", failed)
                            .add("ms", ms)
                            .build();
            case WatchdogReport.SelfFencing(String method) ->
                    new ProtocolLine.Builder("self-fencing").add("method", method).build();
            case WatchdogReport.HardwareWatchdog(boolean fed) ->
                    new ProtocolLine.Builder("watchdog").add("fed", fed ? 1 : 0).build();
            case WatchdogReport.Message(String text) ->
                    new ProtocolLine.Builder("remark").add("text", text).build();
            case WatchdogReport.Died(int pid, String cause) ->
                    new ProtocolLine.Builder("died").add("pid", pid).add("how", cause).build();
        };
    }

    /**
     * Decodes a report.
     *
     * @throws IllegalArgumentException if the line is malformed
     */
    static WatchdogReport read(String text) {
        ProtocolLine line = ProtocolLine.parse(text);
        ProtocolLine.Reader fields = new ProtocolLine.Reader(line);
        return switch (line.verb()) {
            case "ready" ->
                    new WatchdogReport.Ready(
                            fields.next("pid").number(), fields.next("notes").value());
            case "seen" -> new WatchdogReport.Acknowledged(fields.next("number").longNumber());
            case "lapsed" ->
                    new WatchdogReport.Lapsed(
                            LeaseExpiryPolicy.valueOf(
                                    fields.next("policy").value().toUpperCase(Locale.ROOT)),
                            fields.next("late").longNumber());
            case "stopped" -> {
                String id = fields.next("id").value();
                int rc = fields.next("rc").number();
                yield new WatchdogReport.Stopped(id, rc, fields.next("ms").longNumber());
            }
            case "demoted" ->
                    new WatchdogReport.Demoted(
                            fields.next("id").value(), fields.next("ms").longNumber());
            case "all-stopped" ->
                    new WatchdogReport.AllStopped(
                            fields.next("failed").number(), fields.next("ms").longNumber());
            case "self-fencing" -> new WatchdogReport.SelfFencing(fields.next("method").value());
            case "watchdog" ->
                    new WatchdogReport.HardwareWatchdog(fields.next("fed").number() == 1);
            case "remark" -> new WatchdogReport.Message(fields.next("text").value());
            case "died" ->
                    new WatchdogReport.Died(
                            fields.next("pid").number(), fields.next("how").value());
            default -> throw new IllegalArgumentException("unknown report: " + line.verb());
        };
    }
}
