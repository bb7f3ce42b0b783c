package io.aplomb.balancer.admin;

import static io.aplomb.balancer.admin.CommandSyntax.token;

import io.aplomb.balancer.model.RefusedChangeException;
import io.aplomb.balancer.observability.log.Rings;
import io.aplomb.balancer.observability.trace.Trace;
import io.aplomb.balancer.observability.trace.Trace.Action;
import io.aplomb.balancer.observability.trace.Trace.State;
import io.aplomb.balancer.observability.trace.TraceSource;
import io.aplomb.balancer.observability.trace.TraceSource.Event;
import io.aplomb.balancer.observability.trace.Traces;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Implementation of {@code trace} and {@code show trace} (management guide 9.3). Their error
 * messages have no line terminator.
 */
record TraceCommands(Traces traces, Rings rings) {
    private static final String SOURCES =
            "Supported trace sources and states (.=stopped, w=waiting, R=running) :\n";
    private static final String EVENT = "  %c %-12s : %s\n";
    private static final String USAGE =
            """
            Supported commands:
              event     : list/enable/disable source-specific event reporting
              level     : list/set trace reporting level
              lock      : automatic lock on thread/connection/stream/...
              pause     : pause and automatically restart after a specific event
              sink      : list/set event sinks
              start     : start immediately or after a specific event
              stop      : stop immediately or after a specific event
              verbosity : list/set trace output verbosity
            """;

    String trace(List<String> arguments) throws RefusedChangeException {
        if (arguments.isEmpty()) {
            return SOURCES
                    + " [.] 0          : not a source, will immediately stop all traces\n"
                    + sources(each -> ": " + each.source().description());
        }
        if (arguments.getFirst().equals("0")) {
            traces.all().forEach(each -> each.state(State.STOPPED));
            return "All traces now stopped";
        }
        Trace trace = named(arguments.getFirst());
        String value = token(arguments, 2);
        return switch (token(arguments, 1)) {
            case "" -> USAGE;
            case "event" -> events(trace, Action.REPORT, value);
            case "start" -> action(trace, Action.START, State.RUNNING, value);
            case "stop" -> action(trace, Action.STOP, State.STOPPED, value);
            case "pause" -> action(trace, Action.PAUSE, State.WAITING, value);
            case "sink" ->
                    new Setting<>("sinks", "No such sink", sinks(), trace.sink())
                            .choose(trace, value, trace::sink);
            case "level" ->
                    Setting.of("trace levels", "No such trace level", trace.level())
                            .choose(trace, value, trace::level);
            case "lock" ->
                    Setting.of("lock-on criteria", "Unsupported lock-on criterion", trace.lock())
                            .choose(trace, value, trace::lock);
            case "verbosity" ->
                    Setting.of("trace verbosities", "No such verbosity level", trace.verbosity())
                            .choose(trace, value, trace::verbosity);
            default -> "Unknown trace keyword";
        };
    }

    String show(List<String> arguments) throws RefusedChangeException {
        if (arguments.isEmpty()) {
            return SOURCES
                    + sources(
                            each ->
                                    "-> %s [drp %d]  [%s]"
                                            .formatted(
                                                    each.sink(),
                                                    dropped(each),
                                                    each.source().description()));
        }
        Trace trace = named(arguments.getFirst());
        StringBuilder out =
                new StringBuilder(
                        "Trace status for %s:\n  - sink: %s [%d dropped]\n"
                                .formatted(trace.source().label(), trace.sink(), dropped(trace)));
        out.append("  - event name   :     report    start    stop    pause\n");
        for (Event event : Event.values()) {
            out.append(
                    "    %-12s :%9c%9c%9c%8c\n"
                            .formatted(
                                    trace.source().label(event),
                                    sign(trace, Action.REPORT, event),
                                    sign(trace, Action.START, event),
                                    sign(trace, Action.STOP, event),
                                    sign(trace, Action.PAUSE, event)));
        }
        return out.toString();
    }

    private String sources(Function<Trace, String> text) {
        return traces.all().stream()
                .map(
                        each ->
                                " [%c] %-10s %s\n"
                                        .formatted(
                                                ".wR".charAt(each.state().ordinal()),
                                                each.source().label(),
                                                text.apply(each)))
                .collect(Collectors.joining());
    }

    private Trace named(String source) throws RefusedChangeException {
        return traces.all().stream()
                .filter(each -> each.source().label().equals(source))
                .findFirst()
                .orElseThrow(() -> new RefusedChangeException("No such trace source"));
    }

    private List<String> sinks() {
        return Stream.concat(
                        Stream.of(Trace.NO_SINK, "stdout", "stderr"),
                        rings.metrics().stream().map(Rings.Metrics::name))
                .toList();
    }

    private long dropped(Trace trace) {
        return rings.metrics().stream()
                .filter(ring -> ring.name().equals(trace.sink()))
                .mapToLong(Rings.Metrics::dropped)
                .sum();
    }

    private static String action(Trace trace, Action action, State now, String value) {
        if (!value.equals("now")) {
            return events(trace, action, value);
        }
        trace.state(now);
        return "";
    }

    private static String events(Trace trace, Action action, String value) {
        if (value.isEmpty()) {
            return listEvents(trace, action);
        }
        String name = value.replaceFirst("^[-+!]", "");
        List<Event> matching =
                Stream.of(Event.values())
                        .filter(
                                event ->
                                        name.matches("any|none")
                                                || name.equals(trace.source().label(event)))
                        .toList();
        matching.forEach(
                event ->
                        trace.set(action, event, !name.equals("none") && !value.matches("[-!].*")));
        return matching.isEmpty() ? "No such trace event" : "";
    }

    private static String listEvents(Trace trace, Action action) {
        TraceSource source = trace.source();
        StringBuilder out =
                new StringBuilder(
                        "Supported events for source %s (+=enabled, -=disabled):\n"
                                .formatted(source.label()));
        if (action != Action.REPORT) {
            out.append(
                    EVENT.formatted(
                            '-', "now", "don't wait for events, immediately change the state"));
        }
        out.append(EVENT.formatted('-', "none", "disable all event types"));
        out.append(EVENT.formatted('-', "any", "enable all event types"));
        for (Event event : Event.values()) {
            out.append(
                    EVENT.formatted(
                            sign(trace, action, event),
                            source.label(event),
                            source.description(event)));
        }
        return out.toString();
    }

    private static char sign(Trace trace, Action action, Event event) {
        return trace.isEnabled(action, event) ? '+' : '-';
    }

    /** A setting with a fixed set of values, which are listed if the command names none. */
    private record Setting<T>(String title, String error, List<T> values, T current) {
        static <E extends Enum<E>> Setting<E> of(String title, String error, E current) {
            return new Setting<>(
                    title, error, List.of(current.getDeclaringClass().getEnumConstants()), current);
        }

        String choose(Trace trace, String wanted, Consumer<T> set) {
            if (wanted.isEmpty()) {
                return "Supported %s for source %s:\n".formatted(title, trace.source().label())
                        + values.stream()
                                .map(
                                        each ->
                                                (each.equals(current) ? "  * " : "    ")
                                                        + label(each)
                                                        + "\n")
                                .collect(Collectors.joining());
            }
            Optional<T> found =
                    values.stream().filter(each -> label(each).equals(wanted)).findFirst();
            found.ifPresent(set);
            return found.isPresent() ? "" : error;
        }

        private String label(T value) {
            return value instanceof Enum<?> constant
                    ? constant.name().toLowerCase(Locale.ROOT)
                    : value.toString();
        }
    }
}
