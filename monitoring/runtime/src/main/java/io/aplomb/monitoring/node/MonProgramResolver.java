package io.aplomb.monitoring.node;

import io.aplomb.base.Diagnostic;
import io.aplomb.base.Severity;
import io.aplomb.base.Suggestions;
import io.aplomb.monitoring.model.MonitorConfig;
import io.aplomb.monitoring.model.Service;
import io.aplomb.monitoring.model.Service.Invocation;
import io.aplomb.monitoring.probe.Probe;
import io.aplomb.monitoring.probe.Probe.InvalidArgumentsException;
import io.aplomb.monitoring.probe.Probes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Resolver for the monitor and alert programs that a mon.cf names. As in Mon, a script in the
 * search directories takes precedence; otherwise the built-in implementation is used. The prefix
 * {@value #BUILT_IN} always selects the built-in one.
 */
final class MonProgramResolver {

    private static final String BUILT_IN = "aplomb:";

    private MonProgramResolver() {}

    /** Resolved program. */
    sealed interface Program {
        /** External script. */
        record OnDisk(Path file) implements Program {}

        /** Built-in monitor. */
        record BuiltInMonitor(Probe probe) implements Program {}

        /** Built-in alert, with the prefix removed from its name. */
        record BuiltInAlert(Invocation alert) implements Program {}
    }

    private static Optional<Path> script(List<Path> directories, Invocation invocation) {
        return invocation.program().startsWith(BUILT_IN)
                ? Optional.empty()
                : MonPaths.find(directories, invocation.program());
    }

    private static String plainName(Invocation invocation) {
        return invocation.program().startsWith(BUILT_IN)
                ? invocation.program().substring(BUILT_IN.length())
                : invocation.program();
    }

    /** Resolves the program, or returns empty if it does not exist. */
    static Optional<Program> monitor(MonPaths paths, Invocation invocation)
            throws InvalidArgumentsException {
        Optional<Path> script = script(paths.monitors(), invocation);
        return script.isPresent()
                ? script.map(Program.OnDisk::new)
                : Probes.of(plainName(invocation), invocation.arguments())
                        .map(Program.BuiltInMonitor::new);
    }

    /** Resolves the program, or returns empty if it does not exist. */
    static Optional<Program> alert(MonPaths paths, Invocation invocation) {
        Optional<Path> script = script(paths.alerts(), invocation);
        if (script.isPresent()) {
            return script.map(Program.OnDisk::new);
        }
        return BuiltInAlerts.has(plainName(invocation))
                ? Optional.of(
                        new Program.BuiltInAlert(
                                new Invocation(
                                        plainName(invocation),
                                        invocation.arguments(),
                                        invocation.withHosts(),
                                        invocation.position())))
                : Optional.empty();
    }

    /** Returns diagnostics for programs that are missing or have invalid arguments. */
    static List<Diagnostic> check(MonitorConfig config) {
        MonPaths paths = MonPaths.of(config.settings().locations());
        List<Diagnostic> found = new ArrayList<>();
        for (Service service : config.services()) {
            service.monitor().ifPresent(each -> checkMonitor(paths, each, found));
            Stream.concat(
                            service.redistribute().stream(),
                            service.periods().stream()
                                    .flatMap(period -> period.alerts().stream())
                                    .map(alert -> alert.invocation()))
                    .forEach(each -> checkAlert(paths, each, found));
        }
        return found;
    }

    private static void checkMonitor(
            MonPaths paths, Invocation invocation, List<Diagnostic> found) {
        try {
            check(monitor(paths, invocation), invocation, paths.monitors(), Probes.names(), found);
        } catch (InvalidArgumentsException e) {
            found.add(
                    error(
                            invocation,
                            "%s: %s".formatted(invocation.program(), e.getMessage()),
                            null));
        }
    }

    private static void checkAlert(MonPaths paths, Invocation invocation, List<Diagnostic> found) {
        Optional<Program> program = alert(paths, invocation);
        check(program, invocation, paths.alerts(), BuiltInAlerts.names(), found);
        if (program.isPresent() && program.get() instanceof Program.BuiltInAlert builtInAlert) {
            String problem = BuiltInAlerts.problem(builtInAlert.alert());
            if (!problem.isEmpty()) {
                found.add(
                        error(invocation, "%s: %s".formatted(invocation.program(), problem), null));
            }
        }
    }

    private static void check(
            Optional<Program> program,
            Invocation invocation,
            List<Path> directories,
            Iterable<String> builtIn,
            List<Diagnostic> found) {
        if (program.isEmpty()) {
            List<String> known = new ArrayList<>();
            builtIn.forEach(known::add);
            String near =
                    Suggestions.nearest(plainName(invocation), known)
                            .map(each -> "did you mean '%s'? Otherwise ".formatted(each))
                            .orElse("");
            found.add(
                    error(
                            invocation,
                            "there is no program '%s'".formatted(invocation.program()),
                            "%sput it into %s; built-in programs: %s"
                                    .formatted(
                                            near,
                                            directories.getFirst(),
                                            String.join(", ", known))));
        } else if (program.get() instanceof Program.OnDisk(Path file)
                && !Files.isExecutable(file)) {
            found.add(
                    error(
                            invocation,
                            file + " cannot be run",
                            "make it executable: chmod +x " + file));
        }
    }

    private static Diagnostic error(
            Invocation invocation,
            String message,
            @org.jspecify.annotations.Nullable String suggestion) {
        return new Diagnostic(
                Severity.ERROR,
                invocation.position(),
                message,
                invocation.program().length(),
                null,
                suggestion);
    }
}
