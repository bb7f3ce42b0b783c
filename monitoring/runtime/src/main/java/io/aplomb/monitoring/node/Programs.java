package io.aplomb.monitoring.node;

import io.aplomb.base.Diagnostic;
import io.aplomb.base.Severity;
import io.aplomb.base.Suggestions;
import io.aplomb.monitoring.model.MonitorConfig;
import io.aplomb.monitoring.model.Service;
import io.aplomb.monitoring.model.Service.Invocation;
import io.aplomb.monitoring.probe.Probe;
import io.aplomb.monitoring.probe.Probe.WordsException;
import io.aplomb.monitoring.probe.Probes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Resolver for the monitor and alert programs that a mon.cf names. As in Mon, a script in the search directories takes precedence; otherwise the built-in implementation is used. The prefix {@value #BUILT_IN} always selects the built-in one. */
final class Programs {

    private static final String BUILT_IN = "aplomb:";

    private Programs() {}

    /** Resolved program. */
    sealed interface Program {
        /** External script. */
        record OnDisk(Path file) implements Program {}

        /** Built-in monitor. */
        record OurProbe(Probe probe) implements Program {}

        /** Built-in alert, with the prefix removed from its name. */
        record OurAlert(Invocation alert) implements Program {}
    }

    private static Optional<Path> script(List<Path> folders, Invocation named) {
        return named.program().startsWith(BUILT_IN)
                ? Optional.empty()
                : ScriptPlaces.find(folders, named.program());
    }

    private static String plainName(Invocation named) {
        return named.program().startsWith(BUILT_IN)
                ? named.program().substring(BUILT_IN.length())
                : named.program();
    }

    /** Resolves the program, or returns empty if it does not exist. */
    static Optional<Program> monitor(ScriptPlaces places, Invocation named) throws WordsException {
        Optional<Path> script = script(places.monitors(), named);
        return script.isPresent()
                ? script.map(Program.OnDisk::new)
                : Probes.of(plainName(named), named.words()).map(Program.OurProbe::new);
    }

    /** Resolves the program, or returns empty if it does not exist. */
    static Optional<Program> alert(ScriptPlaces places, Invocation named) {
        Optional<Path> script = script(places.alerts(), named);
        if (script.isPresent()) {
            return script.map(Program.OnDisk::new);
        }
        return Messengers.has(plainName(named))
                ? Optional.of(
                        new Program.OurAlert(
                                new Invocation(
                                        plainName(named),
                                        named.words(),
                                        named.withHosts(),
                                        named.position())))
                : Optional.empty();
    }

    /** Returns diagnostics for programs that are missing or have invalid arguments. */
    static List<Diagnostic> check(MonitorConfig config) {
        ScriptPlaces places = ScriptPlaces.of(config.settings().places());
        List<Diagnostic> found = new ArrayList<>();
        for (Service service : config.services()) {
            service.monitor().ifPresent(each -> checkMonitor(places, each, found));
            Stream.concat(
                            service.redistribute().stream(),
                            service.periods().stream()
                                    .flatMap(period -> period.alerts().stream())
                                    .map(alert -> alert.invocation()))
                    .forEach(each -> checkAlert(places, each, found));
        }
        return found;
    }

    private static void checkMonitor(
            ScriptPlaces places, Invocation named, List<Diagnostic> found) {
        try {
            check(monitor(places, named), named, places.monitors(), Probes.names(), found);
        } catch (WordsException wrong) {
            found.add(error(named, "%s: %s".formatted(named.program(), wrong.getMessage()), null));
        }
    }

    private static void checkAlert(ScriptPlaces places, Invocation named, List<Diagnostic> found) {
        Optional<Program> program = alert(places, named);
        check(program, named, places.alerts(), Messengers.names(), found);
        if (program.isPresent() && program.get() instanceof Program.OurAlert our) {
            String problem = Messengers.problem(our.alert());
            if (!problem.isEmpty()) {
                found.add(error(named, "%s: %s".formatted(named.program(), problem), null));
            }
        }
    }

    private static void check(
            Optional<Program> program,
            Invocation named,
            List<Path> folders,
            Iterable<String> builtIn,
            List<Diagnostic> found) {
        if (program.isEmpty()) {
            List<String> known = new ArrayList<>();
            builtIn.forEach(known::add);
            String near =
                    Suggestions.nearest(plainName(named), known)
                            .map(each -> "did you mean '%s'? Otherwise ".formatted(each))
                            .orElse("");
            found.add(
                    error(
                            named,
                            "there is no program '%s'".formatted(named.program()),
                            "%sput it into %s; built-in programs: %s"
                                    .formatted(
                                            near, folders.getFirst(), String.join(", ", known))));
        } else if (program.get() instanceof Program.OnDisk(Path file)
                && !Files.isExecutable(file)) {
            found.add(
                    error(named, file + " cannot be run", "make it executable: chmod +x " + file));
        }
    }

    private static Diagnostic error(
            Invocation named,
            String message,
            @org.jspecify.annotations.Nullable String suggestion) {
        return new Diagnostic(
                Severity.ERROR,
                named.position(),
                message,
                named.program().length(),
                null,
                suggestion);
    }
}
