package io.aplomb.cluster.watchdog;

import io.aplomb.base.net.IpAddress;
import io.aplomb.base.net.IpNetwork;
import io.aplomb.cluster.lease.LeaseExpiryPolicy;
import io.aplomb.cluster.watchdog.LeaseWatchdogSettings.HardwareWatchdogSettings;
import io.aplomb.cluster.watchdog.LeaseWatchdogSettings.SelfFence;
import io.aplomb.linux.netlink.RouteKey;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Encodes and decodes watchdog commands as protocol lines. */
final class WatchdogCommandCodec {

    private static final String CONFIGURE = "configure";
    private static final String LEASE = "lease";
    private static final String HOLD = "hold";
    private static final String RELEASE = "release";
    private static final String MARK = "mark";
    private static final String STOP_ALL = "stop-all";
    private static final String DONE = "done";

    private WatchdogCommandCodec() {}

    static String write(WatchdogCommand command) {
        return switch (command) {
            case WatchdogCommand.Configure(LeaseWatchdogSettings settings) ->
                    configure(settings).toString();
            case WatchdogCommand.Lease(long deadlineNs, LeaseExpiryPolicy policy) ->
                    new ProtocolLine.Builder(LEASE)
                            .add("until", deadlineNs)
                            .add("policy", policy.name().toLowerCase(Locale.ROOT))
                            .build()
                            .toString();
            case WatchdogCommand.Register(LeasedResource resource) -> resource(resource).toString();
            case WatchdogCommand.Release(String id) ->
                    new ProtocolLine.Builder(RELEASE).add("id", id).build().toString();
            case WatchdogCommand.Mark(long number) ->
                    new ProtocolLine.Builder(MARK).add("number", number).build().toString();
            case WatchdogCommand.StopAll _ -> STOP_ALL;
            case WatchdogCommand.Shutdown _ -> DONE;
        };
    }

    /**
     * Decodes a command.
     *
     * @throws IllegalArgumentException if the line is malformed
     */
    static WatchdogCommand read(String text) {
        ProtocolLine line = ProtocolLine.parse(text);
        ProtocolLine.Reader fields = new ProtocolLine.Reader(line);
        return switch (line.verb()) {
            case CONFIGURE -> new WatchdogCommand.Configure(settings(fields));
            case LEASE ->
                    new WatchdogCommand.Lease(
                            fields.next("until").longNumber(),
                            LeaseExpiryPolicy.valueOf(
                                    fields.next("policy").value().toUpperCase(Locale.ROOT)));
            case HOLD -> new WatchdogCommand.Register(resource(fields));
            case RELEASE -> new WatchdogCommand.Release(fields.next("id").value());
            case MARK -> new WatchdogCommand.Mark(fields.next("number").longNumber());
            case STOP_ALL -> new WatchdogCommand.StopAll();
            case DONE -> new WatchdogCommand.Shutdown();
            default -> throw new IllegalArgumentException("unknown command: " + line.verb());
        };
    }

    private static ProtocolLine configure(LeaseWatchdogSettings settings) {
        ProtocolLine.Builder line =
                new ProtocolLine.Builder(CONFIGURE)
                        .add("order", settings.gracefulStopMs())
                        .add("margin", settings.stopMarginMs());
        settings.hardwareWatchdog()
                .ifPresent(
                        watchdog ->
                                line.add("watchdog", watchdog.device())
                                        .add("timeout", watchdog.timeoutS()));
        for (SelfFence method : settings.selfFence()) {
            switch (method) {
                case SelfFence.SysRq(char key) -> line.add("key", key);
                case SelfFence.Program(List<String> arguments) -> {
                    line.add("program", arguments.size());
                    arguments.forEach(argument -> line.add("arg", argument));
                }
            }
        }
        return line.build();
    }

    private static LeaseWatchdogSettings settings(ProtocolLine.Reader fields) {
        long gracefulStopMs = fields.next("order").longNumber();
        long marginMs = fields.next("margin").longNumber();
        Optional<HardwareWatchdogSettings> watchdog = Optional.empty();
        List<SelfFence> methods = new ArrayList<>();
        while (fields.hasNext()) {
            ProtocolLine.Field field = fields.next();
            switch (field.key()) {
                case "watchdog" ->
                        watchdog =
                                Optional.of(
                                        new HardwareWatchdogSettings(
                                                Path.of(field.value()),
                                                fields.next("timeout").number()));
                case "key" -> methods.add(new SelfFence.SysRq(field.value().charAt(0)));
                case "program" ->
                        methods.add(new SelfFence.Program(arguments(fields, field.number())));
                default -> throw unexpected(field);
            }
        }
        return new LeaseWatchdogSettings(gracefulStopMs, marginMs, methods, watchdog);
    }

    private static List<String> arguments(ProtocolLine.Reader fields, int count) {
        List<String> arguments = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            arguments.add(fields.next("arg").value());
        }
        return arguments;
    }

    private static ProtocolLine resource(LeasedResource resource) {
        ProtocolLine.Builder line = new ProtocolLine.Builder(HOLD).add("id", resource.id());
        resource.dependencies().stream().sorted().forEach(need -> line.add("need", need));
        for (LeasedResource.Removal removal : resource.removals()) {
            switch (removal) {
                case LeasedResource.Address(IpAddress ip, String device) ->
                        line.add("address", ip).add("device", device);
                case LeasedResource.RouteRemoval(RouteKey route) ->
                        line.add("route", route.destination())
                                .add("kind", route.kind())
                                .add("table", route.table())
                                .add("tos", route.tos())
                                .add("metric", route.metric())
                                .add("protocol", route.protocol());
            }
        }
        resource.processes().forEach(target -> target(target, line));
        resource.stop().forEach(step -> step("stop", step, line));
        resource.demote().forEach(step -> step("demote", step, line));
        return line.build();
    }

    private static void step(String key, StopStep step, ProtocolLine.Builder line) {
        switch (step) {
            case StopStep.Command(
                            List<String> arguments,
                            Map<String, String> environment,
                            long limitMs) -> {
                line.add(key, "command").add("limit", limitMs).add("words", arguments.size());
                arguments.forEach(argument -> line.add("arg", argument));
                line.add("variables", environment.size());
                environment.forEach((name, value) -> line.add("name", name).add("value", value));
            }
            case StopStep.Kill(StopStep.Target target, long graceMs, long limitMs) -> {
                line.add(key, "kill").add("limit", limitMs).add("grace", graceMs);
                target(target, line);
            }
        }
    }

    private static void target(StopStep.Target target, ProtocolLine.Builder line) {
        switch (target) {
            case StopStep.Group(int leader, long start) ->
                    line.add("group", leader).add("start", start);
            case StopStep.Session(int leader, long start) ->
                    line.add("session", leader).add("start", start);
            case StopStep.ControlGroup(String path) -> line.add("cgroup", path);
            case StopStep.Marked(String first, String second) ->
                    line.add("marked", first).add("and", second);
            case StopStep.PidFile(String path) -> line.add("pidfile", path);
        }
    }

    private static LeasedResource resource(ProtocolLine.Reader fields) {
        String id = fields.next("id").value();
        Set<String> needs = new LinkedHashSet<>();
        List<LeasedResource.Removal> removals = new ArrayList<>();
        List<StopStep> stop = new ArrayList<>();
        List<StopStep> demote = new ArrayList<>();
        List<StopStep.Target> processes = new ArrayList<>();
        while (fields.hasNext()) {
            ProtocolLine.Field field = fields.next();
            switch (field.key()) {
                case "need" -> needs.add(field.value());
                case "address" ->
                        removals.add(
                                new LeasedResource.Address(
                                        address(field.value()), fields.next("device").value()));
                case "route" ->
                        removals.add(new LeasedResource.RouteRemoval(route(field.value(), fields)));
                case "stop" -> stop.add(step(field, fields));
                case "demote" -> demote.add(step(field, fields));
                default -> processes.add(target(field, fields));
            }
        }
        return new LeasedResource(id, needs, removals, stop, demote, processes);
    }

    private static StopStep step(ProtocolLine.Field kind, ProtocolLine.Reader fields) {
        long limitMs = fields.next("limit").longNumber();
        return switch (kind.value()) {
            case "command" -> {
                List<String> arguments = arguments(fields, fields.next("words").number());
                Map<String, String> environment = new LinkedHashMap<>();
                int variables = fields.next("variables").number();
                for (int i = 0; i < variables; i++) {
                    String name = fields.next("name").value();
                    environment.put(name, fields.next("value").value());
                }
                yield new StopStep.Command(arguments, environment, limitMs);
            }
            case "kill" -> {
                long graceMs = fields.next("grace").longNumber();
                yield new StopStep.Kill(target(fields.next(), fields), graceMs, limitMs);
            }
            default -> throw unexpected(kind);
        };
    }

    private static StopStep.Target target(ProtocolLine.Field field, ProtocolLine.Reader fields) {
        return switch (field.key()) {
            case "group" -> new StopStep.Group(field.number(), fields.next("start").longNumber());
            case "session" ->
                    new StopStep.Session(field.number(), fields.next("start").longNumber());
            case "cgroup" -> new StopStep.ControlGroup(field.value());
            case "marked" -> new StopStep.Marked(field.value(), fields.next("and").value());
            case "pidfile" -> new StopStep.PidFile(field.value());
            default -> throw unexpected(field);
        };
    }

    private static RouteKey route(String destination, ProtocolLine.Reader fields) {
        IpNetwork network = IpNetwork.parse(destination);
        if (network == null) {
            throw new IllegalArgumentException("invalid network: " + destination);
        }
        int kind = fields.next("kind").number();
        long table = fields.next("table").longNumber();
        int tos = fields.next("tos").number();
        long metric = fields.next("metric").longNumber();
        return new RouteKey(kind, network, table, tos, metric, fields.next("protocol").number());
    }

    private static IpAddress address(String text) {
        IpAddress ip = IpAddress.parse(text);
        if (ip == null) {
            throw new IllegalArgumentException("invalid address: " + text);
        }
        return ip;
    }

    private static IllegalArgumentException unexpected(ProtocolLine.Field field) {
        return new IllegalArgumentException("unexpected " + field.key() + "=" + field.value());
    }
}
