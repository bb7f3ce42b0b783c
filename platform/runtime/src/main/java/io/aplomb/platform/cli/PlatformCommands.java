package io.aplomb.platform.cli;

import io.aplomb.base.Suggestions;
import io.aplomb.host.events.EventJournal;
import io.aplomb.host.process.StateDirectory;
import io.aplomb.host.rpc.Json;
import io.aplomb.platform.apply.Applier;
import io.aplomb.platform.apply.DaemonCluster;
import io.aplomb.platform.apply.Observer;
import io.aplomb.platform.apply.Source;
import io.aplomb.platform.apply.Terminal;
import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.drill.Fault;
import io.aplomb.platform.drill.Report;
import io.aplomb.platform.drill.ReportHtml;
import io.aplomb.platform.drill.ReportText;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.node.ApplyLock;
import io.aplomb.platform.plan.Observed;
import io.aplomb.platform.plan.Plan;
import io.aplomb.platform.trial.Drill;
import io.aplomb.platform.trial.Power;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.CommandLine.ParseResult;

/**
 * The commands of {@link PlatformSpec}, on this machine.
 *
 * @param labs returns the control of the lab in a directory
 */
public record PlatformCommands(
        Map<String, String> environment,
        Function<Path, Power> labs,
        InputStream in,
        PrintStream out,
        PrintStream err) {
    private static final int OK = 0;
    private static final int FAILED = 1;

    /** Runs a command, and returns its exit code. */
    public int run(ParseResult command) {
        try {
            return switch (command.commandSpec().name()) {
                case "init" ->
                        new InitCommand(EventJournal.nodeName(environment), in, out).run(command);
                case "plan" -> plan(command);
                case "apply" -> apply(command, PlatformSpec.file(command), Set.of());
                case "machine" -> replace(command);
                case "maintain" -> maintain(command);
                case "app" -> new AppCommands(cluster(), environment, out, err).run(command);
                default -> drill(command);
            };
        } catch (IOException failed) {
            err.println("Error: " + failed.getMessage());
            return FAILED;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return FAILED;
        } finally {
            out.flush();
        }
    }

    private DaemonCluster cluster() {
        return new DaemonCluster(environment, line -> out.println(Applier.INDENT + line));
    }

    private static boolean isInLab() {
        return Files.exists(Path.of(Source.LAB_MARKER));
    }

    private static Desired compile(Source source, Platform site) throws IOException {
        return source.compile(isInLab() ? site.inLab() : site);
    }

    /**
     * Runs the subcommand {@code plan}. On any other computer, it shows what empty machines would
     * get.
     */
    private int plan(ParseResult command) throws IOException {
        Source source = Source.read(PlatformSpec.file(command));
        DaemonCluster cluster = cluster();
        Optional<Platform> own =
                source.contents()
                        .siteOf(cluster.self())
                        .filter(site -> site.nodes().contains(cluster.self()));
        int code = OK;
        for (Platform site : own.map(List::of).orElse(source.contents().sites())) {
            Desired desired = compile(source, site);
            Observed observed =
                    own.isPresent() ? new Observer(cluster).observe(desired) : Observed.nothing("");
            Plan plan = Plan.of(desired, observed, isInLab());
            if (own.isEmpty()) {
                out.printf(
                        "%s is not a node of %s, so this plan assumes empty machines.%n",
                        cluster.self(), site.name());
            }
            out.print(
                    PlanText.of(
                            site,
                            plan,
                            command.hasMatchedOption(PlatformSpec.SHOW)
                                    ? Optional.of(desired)
                                    : Optional.empty()));
            code = plan.obstacles().isEmpty() ? code : FAILED;
        }
        return code;
    }

    private Platform ownSite(Source source, String self) throws IOException {
        Optional<Platform> site =
                source.contents().siteOf(self).filter(each -> each.nodes().contains(self));
        if (site.isEmpty()) {
            throw new IOException(
                    "this machine is named '%s'; run the command on one of %s, or add --lab"
                            .formatted(self, String.join(", ", source.contents().main().nodes())));
        }
        Path socket = StateDirectory.of(environment).socket();
        if (!Files.exists(socket)) {
            throw new IOException(
                    "cannot reach a daemon at %s\n  run this as root, after: systemctl start aplomb"
                            .formatted(socket));
        }
        return site.get();
    }

    private int replace(ParseResult machine) throws IOException, InterruptedException {
        ParseResult command = machine.subcommand();
        if (command == null) {
            throw new IOException("specify what to do: aplomb machine replace NAME");
        }
        List<String> names = command.matchedPositionalValue(0, List.of());
        return apply(command, PlatformSpec.fileOption(command), Set.copyOf(names));
    }

    private int maintain(ParseResult command) throws IOException, InterruptedException {
        DaemonCluster cluster = cluster();
        MaintainCommand maintain = new MaintainCommand(cluster, out);
        List<String> program = command.matchedPositionalValue(0, List.of());
        boolean reboot = command.hasMatchedOption(PlatformSpec.REBOOT);
        if (command.hasMatchedOption(PlatformSpec.CANCEL)) {
            maintain.cancel();
            return OK;
        }
        if (!program.isEmpty() || reboot) {
            Source source = Source.read(PlatformSpec.fileOption(command));
            Desired desired = compile(source, ownSite(source, cluster.self()));
            try (ApplyLock _ = lock(environment)) {
                maintain.begin(
                        desired,
                        program.isEmpty() ? List.of("true") : program,
                        reboot,
                        PlatformSpec.values(command, PlatformSpec.PAGE));
            }
        }
        maintain.follow();
        return OK;
    }

    private int apply(ParseResult command, String file, Set<String> replaced)
            throws IOException, InterruptedException {
        Source source = Source.read(file);
        DaemonCluster cluster = cluster();
        Desired desired = compile(source, ownSite(source, cluster.self()));
        Applier.Options options =
                new Applier.Options(
                        each ->
                                isConfirmed(
                                        command,
                                        each.name(),
                                        "With this change, " + each.consequence() + "."),
                        PlatformSpec.values(command, PlatformSpec.OVERWRITE),
                        !command.hasMatchedOption(PlatformSpec.NO_ROLLBACK),
                        isInLab());
        try (ApplyLock _ = lock(environment)) {
            new Applier(cluster, source, desired, options, out::println).replace(replaced);
        }
        return OK;
    }

    static ApplyLock lock(Map<String, String> environment) throws IOException {
        return ApplyLock.take(StateDirectory.of(environment).path())
                .orElseThrow(() -> new IOException("aplomb apply is running on this machine"));
    }

    private static boolean isConfirmed(ParseResult command, String name, String warning) {
        return PlatformSpec.values(command, PlatformSpec.CONFIRM).contains(name)
                || Terminal.ask("%s Type %s to go on: ".formatted(warning, name), false)
                        .map(String::strip)
                        .equals(Optional.of(name));
    }

    private int drill(ParseResult command) throws IOException, InterruptedException {
        Source source = Source.read(PlatformSpec.file(command));
        Set<Fault.Kind> kinds = kinds(PlatformSpec.values(command, PlatformSpec.ONLY));
        Report report =
                prepareDrill(command, source)
                        .run(
                                kinds,
                                PlatformSpec.values(command, PlatformSpec.SKIP),
                                PlatformSpec.values(command, PlatformSpec.PAGE));
        out.print("\n" + ReportText.of(report));
        if (command.hasMatchedOption(PlatformSpec.JSON)) {
            Files.writeString(
                    Path.of(command.matchedOptionValue(PlatformSpec.JSON, "")),
                    Json.write(report) + "\n");
        }
        if (command.hasMatchedOption(PlatformSpec.HTML)) {
            Files.writeString(
                    Path.of(command.matchedOptionValue(PlatformSpec.HTML, "")),
                    ReportHtml.of(report));
        }
        return report.passed() ? OK : FAILED;
    }

    private Drill prepareDrill(ParseResult command, Source source) throws IOException {
        if (command.hasMatchedOption(PlatformSpec.LAB_DIRECTORY)) {
            Power power =
                    labs.apply(Path.of(command.matchedOptionValue(PlatformSpec.LAB_DIRECTORY, "")));
            Platform site = source.contents().main();
            Optional<Platform> recovery = source.contents().recovery();
            return new Drill(
                    power.cluster(site.nodes().getFirst()),
                    Optional.of(power),
                    compile(source, site),
                    recovery.isEmpty()
                            ? Optional.empty()
                            : Optional.of(compile(source, recovery.get())),
                    out::println);
        }
        DaemonCluster cluster = new DaemonCluster(environment, _ -> {});
        Platform site = ownSite(source, cluster.self());
        if (!isConfirmed(
                command,
                site.name(),
                "The drill kills the servers of the real platform, and its users will notice.")) {
            throw new IOException(
                    "the drill kills the servers of the real platform\n  to accept that, add: --confirm "
                            + site.name());
        }
        return new Drill(cluster, Optional.empty(), compile(source, site), out::println);
    }

    private static Set<Fault.Kind> kinds(List<String> labels) throws IOException {
        List<String> known = Arrays.stream(Fault.Kind.values()).map(Fault.Kind::label).toList();
        for (String label : labels) {
            if (!known.contains(label)) {
                throw new IOException(
                        "there is no kind '%s'; %s"
                                .formatted(label, Suggestions.advice(label, known)));
            }
        }
        return Arrays.stream(Fault.Kind.values())
                .filter(each -> labels.isEmpty() || labels.contains(each.label()))
                .collect(Collectors.toSet());
    }
}
