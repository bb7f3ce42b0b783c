package io.aplomb.platform.plan;

import io.aplomb.api.platform.ClusterOverview;
import io.aplomb.api.platform.ClusterOverview.NodeState;
import io.aplomb.api.platform.ClusterOverview.NodeStatus;
import io.aplomb.base.net.IpAddress;
import io.aplomb.platform.compile.Requirement;
import io.aplomb.platform.model.Platform;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The part of a plan that forms the cluster, and checks its machines. Not thread-safe. */
record MachineSteps(Draft draft) {
    /** A cluster has at most five voters, and a witness must be one of them. */
    private static final int VOTERS_BESIDE_WITNESS = 4;

    private Platform platform() {
        return draft.desired.platform();
    }

    List<Step> membership() {
        List<Step> steps = new ArrayList<>();
        Set<String> members =
                draft.observed.nodes().stream()
                        .map(NodeStatus::name)
                        .collect(Collectors.toCollection(HashSet::new));
        members.removeAll(draft.lost);
        if (members.isEmpty()) {
            List<String> founders = founders();
            steps.add(setup(founders));
            members.addAll(founders);
            platform().witness().ifPresent(members::add);
        }
        platform().witness().filter(members::add).ifPresent(name -> steps.add(addWitness(name)));
        for (String name : platform().nodes()) {
            if (members.add(name)) {
                steps.add(
                        new Step.Change(
                                "add %s to the cluster".formatted(name),
                                new ClusterChange.AddNode(machine(name))));
            }
        }
        return steps;
    }

    /**
     * Returns the nodes that form the cluster. The machine that runs the command must be one of
     * them.
     */
    private List<String> founders() {
        String self = draft.observed.snapshot().self();
        return platform().nodes().stream()
                .sorted(Comparator.comparing(name -> !name.equals(self)))
                .limit(platform().witness().isPresent() ? VOTERS_BESIDE_WITNESS : Long.MAX_VALUE)
                .toList();
    }

    private Step setup(List<String> founders) {
        Optional<String> witness = platform().witness();
        return new Step.Change(
                "form the cluster %s of %s%s"
                        .formatted(
                                platform().name(),
                                String.join(", ", founders),
                                witness.map(", with %s as the witness"::formatted).orElse("")),
                new ClusterChange.Form(
                        platform().name(),
                        Stream.concat(founders.stream(), witness.stream())
                                .map(this::machine)
                                .toList(),
                        witness,
                        Optional.of(platform().timing())
                                .filter(each -> !each.equals(draft.observed.timing()))));
    }

    private Step addWitness(String name) {
        return new Step.Change(
                "add %s as the witness".formatted(name),
                new ClusterChange.AddWitness(machine(name)));
    }

    private ClusterChange.Machine machine(String name) {
        return new ClusterChange.Machine(name, platform().address(name));
    }

    /**
     * Adds the obstacles and notes about the machines.
     *
     * @param changing whether the plan has steps, for which each machine must be online or offline
     */
    void check(boolean changing) {
        Observed observed = draft.observed;
        if (observed.cluster().isPresent()
                && !observed.snapshot().name().equals(platform().name())) {
            draft.obstacles.add(
                    "this machine belongs to the cluster '%s', and the file describes '%s'"
                            .formatted(observed.snapshot().name(), platform().name()));
            return;
        }
        if (changing) {
            observed.cluster()
                    .map(ClusterOverview::trouble)
                    .filter(text -> !text.isEmpty())
                    .ifPresent(draft.obstacles::add);
        }
        observed.nodes().forEach(node -> check(node, changing));
        checkDaemons();
        checkRequirements();
    }

    /** Refuses a platform that a node would misread, as during a rolling upgrade. */
    void checkDaemons() {
        List<String> outdated = platform().nodes().stream().filter(this::isOutdated).toList();
        if (!outdated.isEmpty() && draft.desired.needsCurrentDaemon()) {
            draft.obstacles.add(
                    "Aplomb on %s is too old for this file; upgrade it first, with its package or with: aplomb machine upgrade"
                            .formatted(String.join(", ", outdated)));
        }
    }

    private boolean isOutdated(String machine) {
        return draft.observed.machines().containsKey(machine)
                && !draft.isOffline(machine)
                && !draft.observed.has(machine, Requirement.DAEMON);
    }

    private void check(NodeStatus node, boolean changing) {
        String name = node.name();
        if (draft.lost.contains(name)) {
            return;
        }
        if (node.state() == NodeState.UNCLEAN && changing) {
            draft.obstacles.add(
                    "%1$s may still be running; switch it off, and then run: aplomb stonith confirm %1$s"
                            .formatted(name));
            return;
        }
        Observed.Machine machine = draft.observed.machines().get(name);
        if (!platform().machines().containsKey(name)) {
            if (machine != null) {
                checkSuccessor(name, machine.address());
            }
            return;
        }
        if (node.witness() != platform().witness().equals(Optional.of(name))) {
            draft.obstacles.add(
                    "%s is %s in the cluster, but not in the file; remove it from the cluster first"
                            .formatted(name, node.witness() ? "a witness" : "a full node"));
        } else if (machine != null
                && !platform().address(name).equals(IpAddress.parse(machine.address()))) {
            draft.obstacles.add(
                    "%s has the address %s in the cluster, and %s in the file"
                            .formatted(name, machine.address(), platform().address(name)));
        } else if (changing && machine != null && node.state() == NodeState.STANDBY) {
            draft.obstacles.add(Health.standbyAdvice(name));
        } else if (changing
                && !draft.isOffline(name)
                && (machine == null || node.state() != NodeState.ONLINE)) {
            draft.obstacles.add(
                    "%1$s is %2$s; bring it back, remove it from the file, or run: aplomb machine replace %1$s"
                            .formatted(
                                    name,
                                    machine == null
                                            ? "unreachable"
                                            : "in the state "
                                                    + node.state()
                                                            .name()
                                                            .toLowerCase(Locale.ROOT)));
        }
    }

    /** Refuses a new name for a member that works. */
    private void checkSuccessor(String former, String address) {
        platform()
                .machines()
                .forEach((name, wanted) -> {
                    if (wanted.equals(IpAddress.parse(address))) {
                        draft.obstacles.add(
                                "%s has the address of the member %s, which cannot be renamed; remove it from the file first"
                                        .formatted(name, former));
                    }
                });
    }

    private void checkRequirements() {
        Optional<String> restored = new RebuildSteps(draft).certificatePath();
        Map<String, Set<String>> lacking = new LinkedHashMap<>();
        for (Requirement each : draft.desired.requirements()) {
            if (each.needsCurrentDaemon() && isOutdated(each.machine())) {
                continue; // Its daemon denies it, and checkDaemons has refused it.
            }
            if (each.anyOf().stream()
                    .noneMatch(sign ->
                            draft.observed.has(each.machine(), sign)
                                    || restored.equals(Optional.of(sign)))) {
                lacking.computeIfAbsent(each.machine(), _ -> new LinkedHashSet<>())
                        .add(each.what());
            }
        }
        lacking.forEach((machine, what) -> {
            if (draft.observed.machines().containsKey(machine) && !draft.isOffline(machine)) {
                draft.obstacles.add("%s lacks %s".formatted(machine, String.join(", ", what)));
            } else {
                draft.notes.add(
                        "%s has not been checked; it needs %s"
                                .formatted(machine, String.join(", ", what)));
            }
        });
    }
}
