package io.aplomb.cluster.watchdog;

import io.aplomb.cluster.lease.LeaseExpiryPolicy;
import io.aplomb.cluster.path.PathCodec;
import io.aplomb.cluster.watchdog.proto.WatchdogProto;
import java.util.Optional;
import java.util.Set;

/**
 * Converts the watchdog's messages to and from protobuf. Invalid or unknown content causes an
 * {@link IllegalArgumentException}.
 */
final class WatchdogMessageCodec {

    private WatchdogMessageCodec() {}

    static WatchdogProto.Message toProto(WatchdogMessage message) {
        WatchdogProto.Message.Builder out = WatchdogProto.Message.newBuilder();
        return switch (message) {
            case WatchdogMessage.Hello hello -> out.setHello(helloToProto(hello)).build();
            case WatchdogMessage.Status status -> out.setStatus(statusToProto(status)).build();
            case WatchdogMessage.Paths paths ->
                    out.setPaths(PathCodec.encode(paths.reports())).build();
            case WatchdogMessage.Report(WatchdogReport report) ->
                    out.setReport(toProto(report)).build();
        };
    }

    static WatchdogMessage fromProto(WatchdogProto.Message message) {
        return switch (message.getBodyCase()) {
            case HELLO -> fromProto(message.getHello());
            case STATUS -> fromProto(message.getStatus());
            case PATHS -> new WatchdogMessage.Paths(PathCodec.reports(message.getPaths()));
            case REPORT -> new WatchdogMessage.Report(fromProto(message.getReport()));
            case BODY_NOT_SET -> throw new IllegalArgumentException("unknown message");
        };
    }

    private static WatchdogProto.Message.Hello.Builder helloToProto(WatchdogMessage.Hello hello) {
        WatchdogProto.Message.Hello.Builder out =
                WatchdogProto.Message.Hello.newBuilder()
                        .setPid(hello.pid())
                        .setBuild(hello.build())
                        .setNotes(hello.notes());
        hello.state().ifPresent(state -> out.setState(WatchdogCommandCodec.toProto(state)));
        return out;
    }

    private static WatchdogMessage.Hello fromProto(WatchdogProto.Message.Hello hello) {
        return new WatchdogMessage.Hello(
                hello.getPid(),
                hello.getBuild(),
                hello.getNotes(),
                hello.hasState()
                        ? Optional.of(WatchdogCommandCodec.fromProto(hello.getState()))
                        : Optional.empty());
    }

    private static WatchdogProto.Message.Status.Builder statusToProto(
            WatchdogMessage.Status status) {
        return WatchdogProto.Message.Status.newBuilder()
                .setLease(LeaseCodec.toProto(status.lease()))
                .setMark(status.mark())
                .setStopping(status.stopping())
                .addAllRegistered(status.registered())
                .setDeviceFed(status.deviceFed());
    }

    private static WatchdogMessage.Status fromProto(WatchdogProto.Message.Status status) {
        return new WatchdogMessage.Status(
                LeaseCodec.fromProto(status.getLease()),
                status.getMark(),
                status.getStopping(),
                Set.copyOf(status.getRegisteredList()),
                status.getDeviceFed());
    }

    static WatchdogProto.Report toProto(WatchdogReport report) {
        WatchdogProto.Report.Builder out = WatchdogProto.Report.newBuilder();
        WatchdogProto.Report.Builder filled =
                switch (report) {
                    case WatchdogReport.Lapsed(LeaseExpiryPolicy policy, long lateMs) ->
                            out.setLapsed(
                                    WatchdogProto.Report.Lapsed.newBuilder()
                                            .setPolicy(LeaseCodec.toProto(policy))
                                            .setLateMs(lateMs));
                    case WatchdogReport.Stopped(String id, int rc, long ms) ->
                            out.setStopped(
                                    WatchdogProto.Report.Stopped.newBuilder()
                                            .setId(id)
                                            .setRc(rc)
                                            .setMs(ms));
                    case WatchdogReport.Demoted(String id, long ms) ->
                            out.setDemoted(
                                    WatchdogProto.Report.Demoted.newBuilder().setId(id).setMs(ms));
                    case WatchdogReport.AllStopped(int failed, long ms) ->
                            out.setAllStopped(
                                    WatchdogProto.Report.AllStopped.newBuilder()
                                            .setFailed(failed)
                                            .setMs(ms));
                    case WatchdogReport.SelfFencing(String method) -> out.setSelfFencing(method);
                    case WatchdogReport.Message(String text) -> out.setText(text);
                };
        return filled.build();
    }

    static WatchdogReport fromProto(WatchdogProto.Report in) {
        return switch (in.getBodyCase()) {
            case LAPSED ->
                    new WatchdogReport.Lapsed(
                            LeaseCodec.fromProto(in.getLapsed().getPolicy()),
                            in.getLapsed().getLateMs());
            case STOPPED ->
                    new WatchdogReport.Stopped(
                            in.getStopped().getId(),
                            in.getStopped().getRc(),
                            in.getStopped().getMs());
            case DEMOTED ->
                    new WatchdogReport.Demoted(in.getDemoted().getId(), in.getDemoted().getMs());
            case ALL_STOPPED ->
                    new WatchdogReport.AllStopped(
                            in.getAllStopped().getFailed(), in.getAllStopped().getMs());
            case SELF_FENCING -> new WatchdogReport.SelfFencing(in.getSelfFencing());
            case TEXT -> new WatchdogReport.Message(in.getText());
            case BODY_NOT_SET -> throw new IllegalArgumentException("unknown report");
        };
    }
}
