package io.aplomb.platform.remote;

import io.aplomb.platform.compile.NetworkPolicy;
import io.aplomb.platform.compile.Requirement;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.network.NetworkService;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The machines of one site that {@code ssh} reaches. Immutable.
 *
 * @param machines in the order of the platform file
 */
public record RemoteSite(Platform platform, List<RemoteMachine> machines) {
    private static final String WRITE_LINES =
            "umask 022; mkdir -p /etc/aplomb; for each; do echo $each; done >%1$s.new; mv %1$s.new %1$s";

    /**
     * Examines the machines. Once there is a cluster, one of its nodes is enough. The versions of
     * their programs are only examined if something is to be installed.
     *
     * @param warnings receives the reasons for which the others are left out
     */
    public static RemoteSite examine(
            Platform platform,
            List<Requirement> requirements,
            Map<String, String> environment,
            Consumer<String> warnings)
            throws IOException, InterruptedException {
        List<Ssh> all = new ArrayList<>();
        for (String name : platform.machines().keySet()) {
            all.add(Ssh.to(name, platform.address(name), environment));
        }
        Survey survey = Survey.of(all, ssh -> RemoteMachine.examine(ssh, requirements, false));
        List<String> problems = new ArrayList<>(survey.problems());
        if (!new RemoteSite(platform, survey.machines()).installations().isEmpty()) {
            survey =
                    Survey.of(
                            survey.machines().stream().map(RemoteMachine::ssh).toList(),
                            ssh -> RemoteMachine.examine(ssh, requirements));
            problems.addAll(survey.problems());
        }
        RemoteSite site = new RemoteSite(platform, survey.machines());
        if (!problems.isEmpty() && site.member().isEmpty()) {
            throw unreachable(problems);
        }
        problems.forEach(warnings);
        return site;
    }

    /** Returns the first of some machines of a site whose daemon is running. */
    public static Ssh firstRunning(
            Platform site, List<String> candidates, Map<String, String> environment)
            throws IOException, InterruptedException {
        List<String> problems = new ArrayList<>();
        for (String name : candidates) {
            Ssh ssh = Ssh.to(name, site.address(name), environment);
            try {
                if (RemoteMachine.examine(ssh, List.of()).hasDaemon()) {
                    return ssh;
                }
                problems.add("Aplomb is not running on " + name);
            } catch (Ssh.RestrictedException _) {
                // Only a machine whose daemon is running answers so.
                return ssh.asRestricted();
            } catch (IOException failed) {
                problems.add(String.valueOf(failed.getMessage()));
            }
        }
        throw unreachable(problems);
    }

    private static IOException unreachable(List<String> problems) {
        return new IOException(
                "this computer is not a node of the platform, and cannot use its machines:\n  "
                        + String.join("\n  ", problems)
                        + "\nssh must reach them as root, or as an account that can use sudo without a password; see ssh_config(5)."
                        + "\nWithout machines, use: aplomb plan --offline, or: aplomb lab up FILE"
                        + "\nIf its lab is running, add --lab.");
    }

    /** Returns a member whose daemon runs, or else one that its {@link Installation} will start. */
    private Optional<RemoteMachine> member() {
        return nodes().stream()
                .filter(RemoteMachine::isMember)
                .filter(each -> each.hasDaemon() || each.awaitsStart())
                .min(Comparator.comparing(each -> !each.hasDaemon()));
    }

    private List<RemoteMachine> nodes() {
        return machines.stream().filter(each -> platform.nodes().contains(each.name())).toList();
    }

    /** Returns the node that runs the commands: a member of the cluster, or else its founder. */
    public RemoteMachine coordinator() throws IOException {
        if (member().isEmpty() && nodes().stream().anyMatch(RemoteMachine::isMember)) {
            throw new IOException(
                    "Aplomb is not running on any node of %s; run there: systemctl start aplomb"
                            .formatted(platform.name()));
        }
        return member().orElseGet(() -> nodes().getFirst());
    }

    /** Returns the installations of the machines that lack something. */
    public List<Installation> installations() {
        return machines.stream()
                .map(Installation::new)
                .filter(each -> !each.steps().isEmpty())
                .toList();
    }

    /**
     * Closes the daemon's port of each new machine to other hosts, from the daemon's first start.
     */
    public void closeNewMachines() throws IOException, InterruptedException {
        NetworkPolicy policy = NetworkPolicy.of(platform);
        String script =
                (policy.firewall() ? WRITE_LINES : "rm -f %s").formatted(NetworkService.ADMITTED);
        for (RemoteMachine machine : machines) {
            if (!machine.isMember()) {
                machine.ssh()
                        .output(Ssh.script(script, List.copyOf(policy.senders())), Ssh.Input.NONE);
            }
        }
    }

    /** Gives the coordinator a token of each machine that it will have to add to the cluster. */
    public void introduce(Consumer<String> progress) throws IOException, InterruptedException {
        RemoteMachine coordinator = coordinator();
        for (RemoteMachine each : machines) {
            if (!each.isMember() && !each.equals(coordinator)) {
                progress.accept(
                        "[cluster] authenticate %s to %s"
                                .formatted(each.name(), coordinator.name()));
                String token =
                        each.ssh()
                                .output(List.of("aplomb", "cluster", "token"), Ssh.Input.NONE)
                                .lines()
                                .reduce("", (_, last) -> last);
                String address = "addr=" + platform.address(each.name());
                coordinator
                        .ssh()
                        .output(
                                List.of("aplomb", "host", "auth", each.name(), address, "-p", "-"),
                                out -> out.write(token.getBytes(StandardCharsets.UTF_8)));
            }
        }
    }
}
