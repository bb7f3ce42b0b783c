package io.aplomb.platform.cli;

import io.aplomb.base.Suggestions;
import io.aplomb.base.command.Arguments;
import io.aplomb.host.events.EventJournal;
import io.aplomb.host.process.StateDirectory;
import io.aplomb.host.rpc.Call;
import io.aplomb.host.rpc.Json;
import io.aplomb.platform.apply.Applier;
import io.aplomb.platform.apply.ApplyRequest;
import io.aplomb.platform.apply.Cluster;
import io.aplomb.platform.apply.DaemonCluster;
import io.aplomb.platform.apply.Observer;
import io.aplomb.platform.apply.OtherSite;
import io.aplomb.platform.apply.Registries;
import io.aplomb.platform.apply.RunLock;
import io.aplomb.platform.apply.Selection;
import io.aplomb.platform.apply.Source;
import io.aplomb.platform.apply.Terminal;
import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.drill.Condition;
import io.aplomb.platform.drill.Fault;
import io.aplomb.platform.drill.Report;
import io.aplomb.platform.drill.ReportHtml;
import io.aplomb.platform.drill.ReportText;
import io.aplomb.platform.drill.run.ConditionDrill;
import io.aplomb.platform.drill.run.Drill;
import io.aplomb.platform.drill.run.LabControl;
import io.aplomb.platform.drill.run.RandomDrill;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.plan.Backlog;
import io.aplomb.platform.plan.Observed;
import io.aplomb.platform.plan.Plan;
import io.aplomb.platform.plan.RunValue;
import io.aplomb.platform.remote.Distributions;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The commands of {@link PlatformSpec}, on this machine.
 *
 * @param labs returns the control of the lab in a directory
 */
public record PlatformCommands(
        Map<String, String> environment,
        Function<Path, LabControl> labs,
        InputStream in,
        PrintStream out,
        PrintStream err) {
    private static final int OK = 0;
    private static final int FAILED = 1;

    /** Runs a command, and returns its exit code. */
    public int run(Arguments command) {
        try {
            if (command.has(Distributions.OPTION)) {
                throw new IOException(
                        "only a command that runs through ssh installs Aplomb; remove "
                                + Distributions.OPTION);
            }
            return switch (command.command().getFirst()) {
                case "init" -> new InitCommand(in, out, environment).run(command);
                case "plan" -> plan(command);
                case "apply" -> apply(command);
                case "app" -> new AppCommands(cluster(), environment, in, out, err).run(command);
                case "machine" -> apply(source(command), command, Set.copyOf(command.operands()));
                case SshKeyCommand.NAME ->
                        new SshKeyCommand(environment, in, out, err).run(command);
                case "maintain" -> maintain(command);
                case "rebuild" -> rebuild(command);
                case "history" -> {
                    requireDaemon(environment);
                    new HistoryCommand(cluster(), out).run(command);
                    yield OK;
                }
                case "restore" -> {
                    new RestoreCommand(environment, out).run(command);
                    yield OK;
                }
                default -> drill(command);
            };
        } catch (OtherSite.StandbyException standby) {
            err.println(standby.getMessage());
            return SiteRuns.STANDBY;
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
        return Source.isInLab();
    }

    static Desired compile(Source source, Platform site) throws IOException {
        return source.compileHere(site);
    }

    private Source source(Arguments command) throws IOException, InterruptedException {
        Source source =
                checkedFor(
                        command,
                        command.has(PlatformSpec.BUNDLE)
                                ? bundle(command)
                                : Source.open(PlatformSpec.file(command)));
        if (command.has(PlatformSpec.OFFLINE)) {
            return source;
        } else if (Files.exists(StateDirectory.of(environment).socket())) {
            source = source.keeping(cluster(), PlatformSpec.choice(command).again());
        }
        return command.name().matches("plan|apply") ? Registries.resolved(source) : source;
    }

    /**
     * Checks the file, unless the command only needs the platform as it was: {@code maintain}
     * applies nothing, and the file of {@code rebuild} comes from a backup. Only {@code apply}
     * insists on the safeguards, so that a lost machine can be replaced without them.
     */
    static Source checkedFor(Arguments command, Source source) throws IOException {
        return switch (command.command().getFirst()) {
            case "maintain", "rebuild" -> source;
            case "apply" -> source.complete();
            default -> source.checked();
        };
    }

    static void warn(Source source, PrintStream err) throws IOException {
        source.warnings().forEach(warning -> err.println("Warning: " + warning));
    }

    static void warnOfOmissions(Source source, PrintStream err) {
        source.omissions().ifPresent(text -> err.printf("Warning: %s%n%n", text));
    }

    static Source bundle(Arguments command) throws IOException {
        return BundleTransfer.read(
                Path.of(command.value(PlatformSpec.BUNDLE, "")), BundleTransfer.CACHE);
    }

    private int plan(Arguments command) throws IOException, InterruptedException {
        if (command.has(PlatformSpec.OFFLINE)) {
            return planOffline(warned(command), command);
        }
        DaemonCluster cluster = cluster();
        UntestedSoftware untested = UntestedSoftware.ask(cluster);
        Source source = warned(command);
        if (Files.exists(StateDirectory.of(environment).socket())) {
            source = source.on(cluster, requireOwnSite(source));
        }
        Selection selection =
                Selection.of(
                        cluster,
                        source,
                        compile(source, requireOwnSite(source)),
                        isInLab(),
                        PlatformSpec.choice(command));
        Desired desired =
                selection.desired().withoutRequirementsOf(command.list(PlatformSpec.INSTALLING));
        Observed observed = new Observer(cluster).observe(desired);
        for (String machine : new TreeSet<>(observed.machines().keySet())) {
            if (!Backlog.isOffline(observed.snapshot(), machine)) {
                warnOfUntested(machine, untested.on(machine), err);
            }
        }
        Plan plan = selection.noted(Plan.of(desired, observed, isInLab()));
        if (observed.snapshot().cluster() != null) {
            plan = cluster.local().read(RunValue.REVISIONS).guard(plan, selection.revision());
        }
        return print(plan, desired, requireOwnSite(source), command);
    }

    private Source warned(Arguments command) throws IOException, InterruptedException {
        Source source = source(command);
        warn(source, err);
        if (!command.has(PlatformSpec.BUNDLE)) {
            warnOfOmissions(source, err);
        }
        return source;
    }

    private int planOffline(Source source, Arguments command) throws IOException {
        int code = OK;
        for (Platform site : source.contents().sites()) {
            Desired desired = compile(source, site);
            Plan plan = Plan.of(desired, Observed.nothing(""), isInLab());
            code = Math.max(code, print(plan, desired, site, command));
        }
        return code;
    }

    private int print(Plan plan, Desired desired, Platform site, Arguments command) {
        out.print(PlanText.of(site, plan, PlatformSpec.shown(command, desired)));
        return plan.obstacles().isEmpty() ? OK : FAILED;
    }

    static void warnOfUntested(String machine, List<String> software, PrintStream err) {
        if (!software.isEmpty()) {
            err.printf(
                    "Warning: %s has %s, with which Aplomb has not been tested%n",
                    machine, String.join(", ", software));
        }
    }

    static void requireDaemon(Map<String, String> environment) throws IOException {
        Path socket = StateDirectory.of(environment).socket();
        if (!Files.exists(socket)) {
            throw new IOException(
                    "cannot reach a daemon at %s\n  run this as root, after: systemctl start aplomb"
                            .formatted(socket));
        }
    }

    private Platform requireOwnSite(Source source) throws IOException {
        String self = EventJournal.nodeName(environment);
        return source.contents()
                .siteOf(self)
                .filter(site -> site.nodes().contains(self))
                .orElseThrow(() ->
                        new IOException(
                                "the file has no node named '%s'; run this on one of its nodes"
                                        .formatted(self)));
    }

    private int maintain(Arguments command) throws IOException, InterruptedException {
        DaemonCluster cluster = cluster();
        if (command.has(PlatformSpec.CALL)) {
            Call call = Json.read(command.value(PlatformSpec.CALL, ""), Call.class);
            out.println(cluster.local().transport().send(cluster.self(), call));
            return OK;
        }
        MaintainCommand maintain = new MaintainCommand(cluster, out);
        List<String> program = command.operands();
        boolean reboot = command.has(PlatformSpec.REBOOT);
        if (command.has(PlatformSpec.CANCEL)) {
            maintain.cancel();
            return OK;
        }
        Optional<String> begin = command.value(PlatformSpec.BEGIN);
        Optional<String> end = command.value(PlatformSpec.END);
        if (Stream.of(begin.isPresent(), end.isPresent(), !program.isEmpty() || reboot)
                        .filter(given -> given)
                        .count()
                > 1) {
            throw new IOException("give only one of --begin, --end, and a program or --reboot");
        } else if (begin.isPresent()) {
            maintain.begin(begin.get());
        } else if (end.isPresent()) {
            maintain.end(end.get());
        } else if (!program.isEmpty() || reboot) {
            Source source = source(command);
            Desired desired = compile(source, requireOwnSite(source));
            maintain.begin(
                    desired,
                    program.isEmpty() ? List.of("true") : program,
                    reboot,
                    command.list(PlatformSpec.PAGE));
        }
        maintain.follow();
        return OK;
    }

    /** The lab runs a rehearsal or a refresh, and calls this for the parts that need a node. */
    private int apply(Arguments command) throws IOException, InterruptedException {
        PlatformSpec.checkApply(command);
        Optional<Path> lab = command.value(PlatformSpec.LAB_DIRECTORY).map(Path::of);
        Optional<Path> data = command.value(PlatformSpec.DATA).map(Path::of);
        if (lab.isEmpty() && data.isEmpty()) {
            return apply(source(command), command, Set.of());
        } else if (lab.isPresent() && !isInLab()) {
            throw new IOException(
                    PlatformSpec.LAB_DIRECTORY + " is only for the machines of a lab");
        }
        Source source = source(command);
        if (data.isEmpty()) {
            RehearsalCommand.perform(lab.orElseThrow(), cluster(), source, out);
            return OK;
        }
        StagingData staging = new StagingData(cluster(), requireOwnSite(source), out);
        if (lab.isPresent()) {
            staging.export(command, source, data.get());
        } else {
            int _ = apply(source, command, Set.of());
            staging.load(data.get(), command.list(PlatformSpec.CONFIRM));
        }
        return OK;
    }

    private int apply(Source read, Arguments command, Set<String> replaced)
            throws IOException, InterruptedException {
        Platform site = requireOwnSite(read);
        warn(read, err);
        requireDaemon(environment);
        Source source = read.on(cluster(), site);
        new Applier(cluster(), source, compile(source, site), options(command), out::println)
                .run(
                        ApplyRequest.of(
                                replaced,
                                Commits.of(source, environment),
                                replaced.isEmpty()
                                        ? PlatformSpec.choice(command)
                                        : Selection.Choice.NONE));
        return OK;
    }

    private int rebuild(Arguments command) throws IOException, InterruptedException {
        try {
            requireDaemon(environment);
        } catch (IOException absent) {
            throw new IOException(
                    absent.getMessage()
                            + "\n  on another computer, rebuild needs a platform file with the new machines: add --file FILE",
                    absent);
        }
        new RebuildCommand(cluster(), out).run(command);
        return OK;
    }

    static Applier.Options options(Arguments command) {
        return new Applier.Options(
                each -> PlatformSpec.isConfirmed(command, each),
                command.list(PlatformSpec.CONFIRM),
                !command.has(PlatformSpec.NO_ROLLBACK),
                isInLab());
    }

    static boolean isConfirmed(List<String> confirmed, String name, String warning) {
        return confirmed.contains(name)
                || Terminal.ask("%s Type %s to go on: ".formatted(warning, name), false)
                        .map(String::strip)
                        .equals(Optional.of(name));
    }

    private int drill(Arguments command) throws IOException, InterruptedException {
        Optional<RandomOptions> random = RandomOptions.of(command);
        List<Condition> conditions = ConditionOption.of(command);
        Optional<Duration> limit = limit(command);
        Source source = source(command);
        Set<Fault.Kind> kinds = kinds(command.list(PlatformSpec.ONLY));
        Drill drill = prepareDrill(command, source);
        List<String> pages = command.list(PlatformSpec.PAGE);
        random.ifPresent(each -> out.println("Seed " + each.seed()));
        try (RunLock lock = new RunLock(cluster(), "drill")) {
            lockSites(lock, command, source);
            if (!conditions.isEmpty()) {
                return show(new ConditionDrill(drill, limit).run(conditions, pages), command);
            }
            if (random.isEmpty()) {
                return show(
                        drill.run(kinds, command.list(PlatformSpec.SKIP), pages, limit), command);
            }
        }
        // The administrator of a random drill runs commands that take the lock.
        RandomOptions rounds = random.get();
        return show(
                new RandomDrill(drill, source, limit)
                        .run(rounds.seed(), rounds.first(), rounds.last(), pages),
                command);
    }

    private int show(Report report, Arguments command) throws IOException {
        out.print("\n" + ReportText.of(report));
        if (command.has(PlatformSpec.JSON)) {
            Files.writeString(
                    Path.of(command.value(PlatformSpec.JSON, "")), Json.write(report) + "\n");
        }
        if (command.has(PlatformSpec.HTML)) {
            Files.writeString(Path.of(command.value(PlatformSpec.HTML, "")), ReportHtml.of(report));
        }
        return report.passed() ? OK : FAILED;
    }

    private void lockSites(RunLock lock, Arguments command, Source source)
            throws IOException, InterruptedException {
        if (!command.has(PlatformSpec.LAB_DIRECTORY)) {
            lock.take(List.of(cluster().local()));
            return;
        }
        LabControl lab = labs.apply(Path.of(command.value(PlatformSpec.LAB_DIRECTORY, "")));
        for (Platform site : source.contents().sites()) {
            lock.take(
                    site.machines().keySet().stream()
                            .map(name -> lab.cluster(name).local())
                            .toList());
        }
    }

    private Drill prepareDrill(Arguments command, Source source)
            throws IOException, InterruptedException {
        if (command.has(PlatformSpec.LAB_DIRECTORY)) {
            LabControl power = labs.apply(Path.of(command.value(PlatformSpec.LAB_DIRECTORY, "")));
            Cluster first = power.cluster(source.contents().main().nodes().getFirst());
            Source applied = source.keeping(first, Set.of());
            Optional<Platform> recovery = applied.contents().recovery();
            return new Drill(
                    first,
                    Optional.of(power),
                    compile(applied, applied.contents().main()),
                    recovery.isEmpty()
                            ? Optional.empty()
                            : Optional.of(compile(applied, recovery.get())),
                    out::println);
        }
        DaemonCluster cluster = new DaemonCluster(environment, _ -> {});
        Platform site = requireOwnSite(source);
        requireDaemon(environment);
        SwitchoverWarnings.print(cluster, out);
        if (!isConfirmed(
                command.list(PlatformSpec.CONFIRM),
                site.name(),
                "The drill kills the servers of the real platform, and its users will notice.")) {
            throw new IOException(
                    "the drill kills the servers of the real platform\n  to accept that, add: --confirm "
                            + site.name());
        }
        return new Drill(cluster, compile(source, site), out::println);
    }

    static Optional<Duration> limit(Arguments command) throws IOException {
        Optional<String> seconds = command.value(PlatformSpec.LIMIT);
        if (seconds.isPresent() && !seconds.get().matches("[1-9]\\d{0,3}")) {
            throw new IOException(
                    "'%s' is not a limit; write 1 to 9999 seconds, such as 15"
                            .formatted(seconds.get()));
        }
        return seconds.map(Long::parseLong).map(Duration::ofSeconds);
    }

    private static Set<Fault.Kind> kinds(List<String> labels) throws IOException {
        List<String> known =
                Stream.concat(
                                Arrays.stream(Fault.Kind.values()).map(Fault.Kind::label),
                                Stream.of(Fault.LASTING))
                        .toList();
        for (String label : labels) {
            if (!known.contains(label)) {
                throw new IOException(
                        "there is no kind '%s'; %s"
                                .formatted(label, Suggestions.advice(label, known)));
            }
        }
        return Arrays.stream(Fault.Kind.values())
                .filter(each -> labels.isEmpty() ? each.isDefault() : each.isNamedIn(labels))
                .collect(Collectors.toSet());
    }
}
