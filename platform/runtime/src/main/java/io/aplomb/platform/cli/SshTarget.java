package io.aplomb.platform.cli;

import io.aplomb.base.command.Arguments;
import io.aplomb.host.rpc.CallFailedException;
import io.aplomb.host.rpc.Json;
import io.aplomb.platform.apply.LocalSession;
import io.aplomb.platform.apply.RunLock;
import io.aplomb.platform.apply.Source;
import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.maintenance.Maintenance;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.model.PlatformFile;
import io.aplomb.platform.node.MachineClient;
import io.aplomb.platform.plan.Observed;
import io.aplomb.platform.plan.Plan;
import io.aplomb.platform.remote.Distributions;
import io.aplomb.platform.remote.Examination;
import io.aplomb.platform.remote.Installation;
import io.aplomb.platform.remote.RemoteMachine;
import io.aplomb.platform.remote.RemoteSite;
import io.aplomb.platform.remote.RollingUpgrade;
import io.aplomb.platform.remote.Ssh;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * The {@link Target} of a computer that is not a machine of the platform. It passes the arguments
 * of a command to {@code aplomb} on a node. Before that, it prepares the machines for a command
 * that builds the platform, since they may lack Aplomb.
 */
public record SshTarget(Map<String, String> environment, PrintStream out, PrintStream err) {
    /** The name of the confirmation of {@link Installation}s. */
    private static final String INSTALL = "install";

    /** The exit codes after a lost connection, and after the SIGHUP or SIGTERM of a shutdown. */
    private static final Set<Integer> NODE_LOST = Set.of(Ssh.LOST, 129, 143);

    /** Runs a command, and returns its exit code, or 255 if the connection is lost. */
    public int run(Invocation invocation) throws IOException, InterruptedException {
        if (ConsoleTunnel.isNeeded(invocation)) {
            ConsoleTunnel tunnel = ConsoleTunnel.of(invocation, out);
            Ssh ssh = firstRunning(invocation, Source.describe(invocation.file()));
            List<String> command = new ArrayList<>(ConsoleTunnel.ARGUMENTS);
            command.addFirst("aplomb");
            return tunnel.run(ssh.machine(), ssh.piped(command));
        }
        Optional<Arguments> dump = DataCommands.parse(invocation, DataCommands.DUMP);
        if (dump.isPresent()) {
            return dump(invocation, new DumpFile(dump.get().operands().getLast(), err));
        }
        if (!invocation.readsFile()) {
            return FileTransfer.of(invocation, err)
                    .run(firstRunning(invocation, Source.describe(invocation.file())));
        }
        FileTransfer transfer = FileTransfer.of(invocation.without(Distributions.OPTION), err);
        // A mistake must be reported before anything is installed.
        Arguments command = PlatformSpec.parse(invocation);
        if (invocation.isUpgrade()) {
            upgrade(command, Source.describe(invocation.file()));
            return 0;
        }
        Source source = PlatformCommands.checkedFor(command, Source.open(invocation.file()));
        PlatformFile file = source.contents();
        PlatformCommands.warn(source, err);
        transfer = transfer.withBundle(source);
        return switch (invocation.command()) {
            case "plan" -> plan(command, source, transfer);
            case "apply" -> build(command, source, file.sites(), transfer);
            case "machine", "rebuild" ->
                    build(command, source, List.of(Target.site(invocation, file)), transfer);
            case "maintain" -> maintain(invocation, file, transfer);
            default -> transfer.run(firstRunning(invocation, file));
        };
    }

    /**
     * A maintenance goes on while the node that shows it reboots, so another node then shows the
     * rest. That is not done if the node was lost before it had begun the maintenance, because the
     * result of an earlier one would be shown.
     */
    private int maintain(Invocation invocation, PlatformFile file, FileTransfer transfer)
            throws IOException, InterruptedException {
        Ssh ssh = firstRunning(invocation, file);
        Optional<Maintenance> ended =
                client(ssh).maintenance().state().filter(last -> !last.isActive());
        int code = transfer.run(ssh);
        Platform site = file.siteOf(ssh.machine()).orElseThrow();
        for (int losses = 0; NODE_LOST.contains(code) && losses < site.nodes().size(); losses++) {
            List<String> others = new ArrayList<>(site.nodes());
            others.remove(ssh.machine());
            if (others.isEmpty()) {
                break;
            }
            err.printf("The connection to %s has ended.%n", ssh.machine());
            ssh = firstRunning(site, others);
            if (client(ssh).maintenance().state().equals(ended)) {
                break;
            }
            code = ssh.attach(List.of("aplomb", "maintain"));
        }
        return code;
    }

    /** The dump is written here while it is made, so it needs no space on the machine. */
    private int dump(Invocation invocation, DumpFile file)
            throws IOException, InterruptedException {
        file.check();
        List<String> command = new ArrayList<>(invocation.tokens());
        command.set(invocation.operands().getLast(), DumpFile.STANDARD_OUTPUT);
        command.addFirst("aplomb");
        Ssh ssh = firstRunning(invocation, Source.describe(invocation.file()));
        file.write(contents -> ssh.download(command, contents));
        return 0;
    }

    private Ssh firstRunning(Invocation invocation, PlatformFile file)
            throws IOException, InterruptedException {
        List<String> machines = Target.machines(invocation, file);
        return firstRunning(file.siteOf(machines.getFirst()).orElseThrow(), machines);
    }

    private Ssh firstRunning(Platform site, List<String> machines)
            throws IOException, InterruptedException {
        Ssh ssh = RemoteSite.firstRunning(site, machines, environment);
        err.printf("Running on %s of %s, through ssh.%n", ssh.machine(), site.name());
        return ssh;
    }

    private int plan(Arguments command, Source source, FileTransfer transfer)
            throws IOException, InterruptedException {
        PlatformCommands.warnOfOmissions(source, err);
        Distributions distributions = distributions(command);
        int code = 0;
        for (Platform platform : source.contents().sites()) {
            Desired desired = source.compile(platform);
            RemoteSite site = examine(desired);
            boolean _ = printInstallations(site);
            if (site.coordinator().hasDaemon()) {
                FileTransfer remote = transfer;
                for (Installation each : site.installations()) {
                    remote = remote.with(PlatformSpec.INSTALLING + "=" + each.machine().name());
                }
                code = Math.max(code, remote.run(site.coordinator().ssh()));
            } else {
                Plan plan = Plan.of(desired, Observed.nothing(""), false);
                out.print("\n" + PlanText.of(platform, plan, PlatformSpec.shown(command, desired)));
            }
            List<String> obstacles = new Examination(desired, site, false).obstacles();
            if (!obstacles.isEmpty()) {
                out.println("\nPrevents the installations:");
                obstacles.forEach(each -> out.println("  " + each));
                code = Math.max(code, 1);
            }
            for (Installation each : site.installations()) {
                each.check(distributions);
            }
        }
        return code;
    }

    private int build(Arguments command, Source source, List<Platform> sites, FileTransfer transfer)
            throws IOException, InterruptedException {
        Map<String, List<String>> created = new HashMap<>();
        Set<String> founded = new HashSet<>();
        Distributions distributions = distributions(command);
        SiteRuns.Run run =
                platform -> {
                    Desired desired = source.compile(platform);
                    RemoteSite site;
                    try {
                        site = examine(desired);
                    } catch (IOException unreachable) {
                        if (sites.size() == 1) {
                            throw unreachable;
                        }
                        err.printf(
                                "Warning: %s is left out, because %s%n",
                                platform.name(), unreachable.getMessage());
                        return OptionalInt.empty();
                    }
                    Examination examination =
                            new Examination(desired, site, command.name().equals("rebuild"));
                    refuse("nothing was installed", examination.obstacles());
                    if (sites.size() > 1
                            && platform.equals(sites.getFirst())
                            && !site.installations().isEmpty()) {
                        examineAhead(source.compile(sites.getLast()));
                    }
                    if (!site.coordinator().isMember()) {
                        founded.add(platform.name());
                    }
                    List<String> empty =
                            created.computeIfAbsent(platform.name(), _ -> new ArrayList<>());
                    empty.addAll(install(command, examination, distributions));
                    FileTransfer confirmed = transfer;
                    for (String directory : empty) {
                        confirmed = confirmed.with(PlatformSpec.CONFIRM + "=" + directory);
                    }
                    site.introduce(out::println);
                    return OptionalInt.of(confirmed.run(site.coordinator().ssh()));
                };
        int code = SiteRuns.run(sites, run);
        // The first round has only linked a new recovery site.
        return code == 0 && sites.size() > 1 && founded.contains(sites.getLast().name())
                ? SiteRuns.run(sites, run)
                : code;
    }

    private void upgrade(Arguments command, PlatformFile file)
            throws IOException, InterruptedException {
        List<Ssh> machines = new ArrayList<>();
        for (Platform site : file.sites()) {
            for (String name : site.machines().keySet()) {
                Ssh ssh = Ssh.to(name, site.address(name), environment);
                machines.add(RemoteMachine.examine(ssh, List.of()).ssh());
            }
        }
        RollingUpgrade upgrade = RollingUpgrade.to(distributions(command));
        String version = "aplomb " + upgrade.source().version();
        List<RollingUpgrade.Turn> turns = upgrade.plan(machines);
        if (turns.isEmpty()) {
            out.printf("No changes: all machines have this build of %s.%n", version);
            return;
        }
        out.printf("Plan: install %s, and restart the daemon, in turn on:%n", version);
        turns.forEach(turn -> out.println("  " + turn.description()));
        requireConsent(command);
        try (RunLock lock =
                new RunLock(LocalSession.of(environment, out::println), "machine upgrade")) {
            for (Platform site : file.sites()) {
                lock(lock, site, machines);
            }
            upgrade.run(turns, command.confirms(RollingUpgrade.PROBLEMS), out::println);
        }
        out.printf(
                "All machines have %s. To bring the platform up to date: aplomb apply%n", version);
    }

    /** Only warns if the site does not answer, because it may need the upgrade to do so. */
    private void lock(RunLock lock, Platform site, List<Ssh> all)
            throws IOException, InterruptedException {
        try {
            lock.take(
                    all.stream()
                            .filter(ssh -> site.machines().containsKey(ssh.machine()))
                            .map(SshTarget::client)
                            .toList());
        } catch (IOException failed) {
            if (CallFailedException.Code.of(failed) == CallFailedException.Code.REFUSED) {
                throw failed;
            }
            err.printf(
                    "Warning: %s cannot be locked, because it has no quorum; run no other command meanwhile%n",
                    site.name());
        }
    }

    static MachineClient client(Ssh ssh) {
        String script = "cd /; echo; aplomb maintain %s \"$1\"".formatted(PlatformSpec.CALL);
        return new MachineClient(
                (_, call) -> {
                    try {
                        return FileTransfer.lastLine(ssh, script, List.of(Json.write(call)));
                    } catch (InterruptedException interrupted) {
                        Thread.currentThread().interrupt();
                        throw new IOException("the request was interrupted", interrupted);
                    }
                },
                ssh.machine());
    }

    private static Distributions distributions(Arguments command) {
        return new Distributions(
                command.list(Distributions.OPTION).stream().map(Path::of).toList());
    }

    private static void requireConsent(Arguments command) throws IOException {
        if (!PlatformCommands.isConfirmed(
                command.list(PlatformSpec.CONFIRM), INSTALL, "These change the machines.")) {
            throw new IOException(
                    "nothing was installed\n  to accept that, add: --confirm " + INSTALL);
        }
    }

    private RemoteSite examine(Desired desired) throws IOException, InterruptedException {
        Platform platform = desired.platform();
        out.printf("Examining %s with ssh.%n", String.join(", ", platform.machines().keySet()));
        RemoteSite site =
                RemoteSite.examine(
                        platform,
                        desired.requirements(),
                        environment,
                        problem -> err.println("Warning: " + problem));
        for (RemoteMachine machine : site.machines()) {
            if (!machine.isMember()) {
                PlatformCommands.warnOfUntested(
                        machine.name(), machine.untestedSystem().stream().toList(), err);
            }
        }
        return site;
    }

    /** Finds the obstacles at the second site before anything is installed at the first. */
    private void examineAhead(Desired desired) throws IOException, InterruptedException {
        RemoteSite site;
        try {
            site =
                    RemoteSite.examine(
                            desired.platform(), desired.requirements(), environment, _ -> {});
        } catch (IOException _) {
            return; // the run at that site gives the reason
        }
        refuse("nothing was installed", new Examination(desired, site, false).obstacles());
    }

    private static void refuse(String outcome, List<String> obstacles) throws IOException {
        if (!obstacles.isEmpty()) {
            throw new IOException(outcome + ":\n  " + String.join("\n  ", obstacles));
        }
    }

    /** Returns whether there are any. */
    private boolean printInstallations(RemoteSite site) {
        List<Installation> all = site.installations();
        if (!all.isEmpty()) {
            out.printf("Installations, which need --confirm %s:%n", INSTALL);
            all.forEach(each -> each.steps().forEach(step -> out.println("  " + step)));
        }
        return !all.isEmpty();
    }

    /** Returns the empty databases that the packages have created, which a replica may replace. */
    private List<String> install(
            Arguments command, Examination examination, Distributions distributions)
            throws IOException, InterruptedException {
        RemoteSite site = examination.site();
        for (Installation each : site.installations()) {
            each.check(distributions);
        }
        if (printInstallations(site)) {
            requireConsent(command);
        }
        site.closeNewMachines();
        List<String> created = new ArrayList<>();
        for (Installation each : site.installations()) {
            created.addAll(each.run(distributions, out::println));
            refuse("the installation has been stopped", examination.remaining(each.machine()));
        }
        return created;
    }
}
