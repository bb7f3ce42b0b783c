package io.aplomb.balancer.admin;

import io.aplomb.balancer.observability.stats.ProcessLoad;
import io.aplomb.balancer.state.FrontendRuntime;
import io.aplomb.balancer.state.FrontendRuntime.State;
import io.aplomb.balancer.state.RateLimit;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongConsumer;

/** Runtime API commands for frontends and process-wide limits. */
final class FrontendCommands {

    private static final String RATE_LIMITS =
            """
            'set rate-limit' only supports :
               - 'connections global' to set the per-process maximum connection rate
               - 'sessions global' to set the per-process maximum session rate
               - 'ssl-sessions global' to set the per-process maximum SSL session rate
               - 'http-compression global' to set the per-process maximum compression speed in kB/s
            """;

    private final RuntimeCommands.Context context;

    FrontendCommands(RuntimeCommands.Context context) {
        this.context = context;
    }

    String enable(List<String> arguments) {
        return withFrontend(
                arguments,
                frontend ->
                        switch (frontend.state()) {
                            case STOPPED -> "Frontend was previously shut down, cannot enable.\n";
                            case OPEN -> "All sockets are already enabled.\n";
                            case PAUSED ->
                                    context.process().resume(frontend)
                                            ? ""
                                            : "Failed to resume frontend, check logs for precise"
                                                    + " cause (port conflict?).\n";
                        });
    }

    String disable(List<String> arguments) {
        return withFrontend(
                arguments,
                frontend ->
                        switch (frontend.state()) {
                            case STOPPED -> "Frontend was previously shut down, cannot disable.\n";
                            case PAUSED -> "All sockets are already disabled.\n";
                            case OPEN ->
                                    context.process().pause(frontend)
                                            ? ""
                                            : "Failed to pause frontend, check logs for precise"
                                                    + " cause.\n";
                        });
    }

    String shutdown(List<String> arguments) {
        return withFrontend(
                arguments,
                frontend -> {
                    if (frontend.state() == State.STOPPED) {
                        return "Frontend was already shut down.\n";
                    }
                    return context.process().stop(frontend)
                            ? ""
                            : "Failed to stop frontend, check logs for precise cause.\n";
                });
    }

    String setMaxConn(List<String> arguments) {
        return withFrontend(
                arguments,
                frontend -> {
                    if (arguments.size() < 2) {
                        return "Integer value expected.\n";
                    }
                    Long limit = NumericArguments.natural(arguments.get(1));
                    if (limit == null || limit > Integer.MAX_VALUE) {
                        return "Value out of range.\n";
                    }
                    frontend.maxConn(limit.intValue());
                    return "";
                });
    }

    String setGlobalMaxConn(List<String> arguments) {
        if (arguments.isEmpty()) {
            return "Expects an integer value.\n";
        }
        Long limit = NumericArguments.natural(arguments.getFirst());
        if (limit == null || limit > Integer.MAX_VALUE) {
            return "Value out of range.\n";
        }
        context.process().maxConn(limit.intValue());
        return "";
    }

    String setRateLimit(List<String> arguments) {
        boolean ofProcess = arguments.size() > 1 && arguments.get(1).equals("global");
        ProcessLoad load = context.process().load();
        LongConsumer limit =
                switch (ofProcess ? arguments.getFirst() : "") {
                    case "connections" -> setter(load.connectionRate());
                    case "sessions" -> setter(load.sessionRate());
                    case "ssl-sessions" -> setter(load.tlsRate());
                    case "http-compression" ->
                            kib -> context.running().get().compressedBytesPerSecond(kib * 1024);
                    default -> null;
                };
        if (limit == null) {
            return RATE_LIMITS;
        }
        if (arguments.size() < 3) {
            return "Expects an integer value.\n";
        }
        Long perSecond = NumericArguments.natural(arguments.get(2));
        if (perSecond == null || perSecond > Integer.MAX_VALUE) {
            return "Value out of range.\n";
        }
        limit.accept(perSecond);
        return "";
    }

    private static LongConsumer setter(RateLimit limit) {
        return perSecond -> limit.limit(Math.toIntExact(perSecond));
    }

    private String withFrontend(List<String> arguments, Function<FrontendRuntime, String> command) {
        if (arguments.isEmpty()) {
            return "A frontend name is expected.\n";
        }
        String name = arguments.getFirst();
        return context.running().get().frontends().stream()
                .filter(each -> name.equals(each.name()) || name.equals("#" + each.config().id()))
                .findFirst()
                .map(command)
                .orElse("No such frontend.\n");
    }
}
