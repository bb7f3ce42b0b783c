package io.aplomb.cluster.pcs;

import io.aplomb.cluster.model.TimingProfile;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Implements {@code pcs cluster setup} in both syntaxes: {@code setup NAME n1 [addr=...] n2 ...}
 * since pcs 0.10, and {@code setup --name NAME n1[,ADDRESS] n2 ...} in 0.9.
 */
final class ClusterSetup {

    /** The maximum number of nodes in a cluster. */
    static final int MAX_NODES = 32;

    private static final Set<String> KEYWORDS = Set.of("transport", "totem", "quorum");
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_.-]{1,64}");

    private ClusterSetup() {}

    static PcsResult run(Invocation call) {
        PcsOptions options = call.options();
        options.only(
                "--force",
                "--no-cluster-uuid",
                "--wait",
                "--start",
                "--enable",
                "--no-keys-sync",
                "--name",
                "--timing",
                "--witness",
                "--local");
        List<String> args = new ArrayList<>(call.args());
        Optional<String> oldName = options.value("--name");
        List<ClusterRequest.Host> hosts;
        String name;
        if (oldName.isPresent()) {
            name = oldName.get();
            hosts = oldHosts(args, name, call);
        } else {
            call.expectArgs(2, Integer.MAX_VALUE);
            name = args.removeFirst();
            hosts = hosts(args, call);
        }
        check(name, hosts);
        if (options.has("--wait") && !options.has("--start")) {
            throw InvalidCommand.because("Cannot specify '--wait' without specifying '--start'");
        }
        return ClusterCommands.delegate(
                new ClusterRequest.Setup(
                        name,
                        hosts,
                        options.has("--start"),
                        options.has("--enable"),
                        ClusterCommands.wait(call),
                        options.force(),
                        timing(options),
                        witness(options, hosts)),
                call);
    }

    private static String witness(PcsOptions options, List<ClusterRequest.Host> hosts) {
        Optional<String> name = options.value("--witness");
        if (name.isPresent() && hosts.stream().noneMatch(each -> each.name().equals(name.get()))) {
            throw InvalidCommand.because(
                    "the witness '%s' is not among the nodes, add it to them"
                            .formatted(name.get()));
        }
        return name.orElse("");
    }

    private static String timing(PcsOptions options) {
        Optional<String> profile = options.value("--timing");
        if (profile.isPresent() && TimingProfile.parse(profile.get()).isEmpty()) {
            throw InvalidCommand.because(
                    "'%s' is not a valid timing value, use 'default', 'fast', 'relaxed'"
                            .formatted(profile.get()));
        }
        return profile.orElse("");
    }

    private static List<ClusterRequest.Host> oldHosts(
            List<String> args, String name, Invocation call) {
        call.expectArgs(1, Integer.MAX_VALUE);
        call.reports()
                .deprecation(
                        "'--name' is pcs 0.9 syntax, read as 'cluster setup %s %s'."
                                .formatted(name, String.join(" ", args)));
        List<ClusterRequest.Host> hosts = new ArrayList<>();
        args.forEach(arg -> hosts.add(HostArguments.parseLegacy(arg)));
        return hosts;
    }

    private static List<ClusterRequest.Host> hosts(List<String> args, Invocation call) {
        PcsArguments.Groups groups = PcsArguments.group(args, KEYWORDS).once(KEYWORDS);
        for (String keyword : List.of("transport", "totem", "quorum")) {
            if (groups.has(keyword)) {
                call.reports()
                        .warning(
                                "'%s %s' is for Corosync and has no effect in Aplomb, whose nodes"
                                                .formatted(
                                                        keyword,
                                                        String.join(" ", groups.args(keyword)))
                                        + " always communicate over TLS");
            }
        }
        return HostArguments.parse(groups.first(), "node name");
    }

    private static void check(String name, List<ClusterRequest.Host> hosts) {
        if (!NAME.matcher(name).matches()) {
            throw InvalidCommand.because(
                    "'%s' is not a valid cluster name value, use up to 64 letters, digits and _ . -"
                            .formatted(name));
        }
        Set<String> names = new HashSet<>();
        Set<String> addresses = new HashSet<>();
        for (ClusterRequest.Host host : hosts) {
            if (host.name().isEmpty() || !names.add(host.name())) {
                throw InvalidCommand.because(
                        "Node names must be unique, duplicate names: '" + host.name() + "'");
            }
            for (String address : host.addresses()) {
                if (!addresses.add(address)) {
                    throw InvalidCommand.because(
                            "Node addresses must be unique, duplicate addresses: '"
                                    + address
                                    + "'");
                }
            }
        }
        if (hosts.isEmpty()) {
            throw InvalidCommand.because("No nodes have been specified");
        }
        if (hosts.size() > MAX_NODES) {
            throw InvalidCommand.because("a cluster can have at most " + MAX_NODES + " nodes");
        }
    }
}
