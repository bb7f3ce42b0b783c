package io.aplomb.cluster.watchdog;

import io.aplomb.base.net.IpAddress;
import io.aplomb.base.net.IpNetwork;
import io.aplomb.cluster.watchdog.proto.WatchdogProto;
import io.aplomb.linux.netlink.RouteKey;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Converts a {@link LeasedResource} to and from protobuf. Invalid content causes an {@link
 * IllegalArgumentException}.
 */
final class ResourceCodec {

    private ResourceCodec() {}

    static WatchdogProto.Resource toProto(LeasedResource resource) {
        WatchdogProto.Resource.Builder out =
                WatchdogProto.Resource.newBuilder()
                        .setId(resource.id())
                        .addAllDependencies(resource.dependencies());
        resource.removals().forEach(removal -> out.addRemovals(toProto(removal)));
        resource.stop().forEach(step -> out.addStop(toProto(step)));
        resource.demote().forEach(step -> out.addDemote(toProto(step)));
        resource.processes().forEach(target -> out.addProcesses(toProto(target)));
        return out.build();
    }

    static LeasedResource fromProto(WatchdogProto.Resource resource) {
        return new LeasedResource(
                resource.getId(),
                Set.copyOf(resource.getDependenciesList()),
                resource.getRemovalsList().stream().map(ResourceCodec::fromProto).toList(),
                resource.getStopList().stream().map(ResourceCodec::fromProto).toList(),
                resource.getDemoteList().stream().map(ResourceCodec::fromProto).toList(),
                resource.getProcessesList().stream().map(ResourceCodec::fromProto).toList());
    }

    private static WatchdogProto.Removal.Builder toProto(LeasedResource.Removal removal) {
        WatchdogProto.Removal.Builder out = WatchdogProto.Removal.newBuilder();
        return switch (removal) {
            case LeasedResource.Address(IpAddress ip, String device) ->
                    out.setAddress(
                            WatchdogProto.Removal.Address.newBuilder()
                                    .setIp(ip.toString())
                                    .setDevice(device));
            case LeasedResource.RouteRemoval(RouteKey route) ->
                    out.setRoute(
                            WatchdogProto.Removal.Route.newBuilder()
                                    .setKind(route.kind())
                                    .setDestination(route.destination().toString())
                                    .setTable(route.table())
                                    .setTos(route.tos())
                                    .setMetric(route.metric())
                                    .setProtocol(route.protocol()));
        };
    }

    private static LeasedResource.Removal fromProto(WatchdogProto.Removal removal) {
        WatchdogProto.Removal.Address address = removal.getAddress();
        WatchdogProto.Removal.Route route = removal.getRoute();
        return switch (removal.getBodyCase()) {
            case ADDRESS ->
                    new LeasedResource.Address(
                            valid(IpAddress.parse(address.getIp())), address.getDevice());
            case ROUTE ->
                    new LeasedResource.RouteRemoval(
                            new RouteKey(
                                    route.getKind(),
                                    valid(IpNetwork.parse(route.getDestination())),
                                    route.getTable(),
                                    route.getTos(),
                                    route.getMetric(),
                                    route.getProtocol()));
            case BODY_NOT_SET -> throw new IllegalArgumentException("unknown kind of removal");
        };
    }

    private static <T> T valid(@Nullable T parsed) {
        if (parsed == null) {
            throw new IllegalArgumentException("invalid address");
        }
        return parsed;
    }

    private static WatchdogProto.Step.Builder toProto(StopStep step) {
        WatchdogProto.Step.Builder out =
                WatchdogProto.Step.newBuilder().setTimeoutMs(step.timeoutMs());
        return switch (step) {
            case StopStep.Command command ->
                    out.setProgram(
                            WatchdogProto.Step.Program.newBuilder()
                                    .addAllArguments(command.arguments())
                                    .putAllEnvironment(command.environment()));
            case StopStep.Kill kill ->
                    out.setKill(
                            WatchdogProto.Step.Kill.newBuilder()
                                    .setTarget(toProto(kill.target()))
                                    .setGraceMs(kill.graceMs()));
        };
    }

    private static StopStep fromProto(WatchdogProto.Step step) {
        return switch (step.getBodyCase()) {
            case PROGRAM ->
                    new StopStep.Command(
                            step.getProgram().getArgumentsList(),
                            step.getProgram().getEnvironmentMap(),
                            step.getTimeoutMs());
            case KILL ->
                    new StopStep.Kill(
                            fromProto(step.getKill().getTarget()),
                            step.getKill().getGraceMs(),
                            step.getTimeoutMs());
            case BODY_NOT_SET -> throw new IllegalArgumentException("unknown kind of step");
        };
    }

    private static WatchdogProto.Target.Builder toProto(StopStep.Target target) {
        WatchdogProto.Target.Builder out = WatchdogProto.Target.newBuilder();
        return switch (target) {
            case StopStep.Group(int pid, long startTicks) -> out.setGroup(leader(pid, startTicks));
            case StopStep.Session(int pid, long startTicks) ->
                    out.setSession(leader(pid, startTicks));
            case StopStep.ControlGroup(String path) -> out.setControlGroup(path);
            case StopStep.Marked(String first, String second) ->
                    out.setMarked(
                            WatchdogProto.Target.Marked.newBuilder()
                                    .setFirst(first)
                                    .setSecond(second));
            case StopStep.PidFile(String path) -> out.setPidFile(path);
        };
    }

    private static WatchdogProto.Target.Leader.Builder leader(int pid, long startTicks) {
        return WatchdogProto.Target.Leader.newBuilder().setPid(pid).setStartTicks(startTicks);
    }

    private static StopStep.Target fromProto(WatchdogProto.Target target) {
        return switch (target.getBodyCase()) {
            case GROUP ->
                    new StopStep.Group(
                            target.getGroup().getPid(), target.getGroup().getStartTicks());
            case SESSION ->
                    new StopStep.Session(
                            target.getSession().getPid(), target.getSession().getStartTicks());
            case CONTROL_GROUP -> new StopStep.ControlGroup(target.getControlGroup());
            case MARKED ->
                    new StopStep.Marked(
                            target.getMarked().getFirst(), target.getMarked().getSecond());
            case PID_FILE -> new StopStep.PidFile(target.getPidFile());
            case BODY_NOT_SET -> throw new IllegalArgumentException("unknown kind of target");
        };
    }
}
