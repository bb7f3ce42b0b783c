package io.aplomb.platform.plan;

import io.aplomb.base.net.IpAddress;
import io.aplomb.cluster.cib.CibWriter;
import io.aplomb.cluster.model.Element;
import io.aplomb.cluster.rules.NameValues;
import io.aplomb.platform.model.SharedFiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A change of a cluster's members, secrets or configuration, for which the pcs grammar is the
 * interface. Immutable.
 */
public sealed interface ClusterChange {
    /** Returns the pcs commands that make the change. */
    List<List<String>> commands();

    /**
     * Returns the texts of the files that the commands read, by name; {@code -} is standard input.
     */
    default Map<String, String> files() {
        return Map.of();
    }

    /** Returns whether the output of the commands is shown only if they fail. */
    default boolean isQuiet() {
        return !files().isEmpty();
    }

    /** Returns the machines that become members. */
    default List<Machine> newMembers() {
        return switch (this) {
            case Form it -> it.founders();
            case AddNode it -> List.of(it.machine());
            case AddWitness it -> List.of(it.machine());
            default -> List.of();
        };
    }

    private static List<List<String>> command(String... arguments) {
        return List.of(List.of(arguments));
    }

    private static List<List<String>> startingCommand(List<String> arguments) {
        return List.of(
                Stream.concat(arguments.stream(), Stream.of("--start", "--enable", "--wait=120"))
                        .toList());
    }

    /** A machine and its address in the cluster. */
    record Machine(String name, IpAddress address) {
        private String option() {
            return "addr=" + address;
        }
    }

    /**
     * Forms a cluster, and starts it.
     *
     * @param witness the founder that only votes
     * @param timing its timing profile, unless that is the default
     */
    record Form(
            String name, List<Machine> founders, Optional<String> witness, Optional<String> timing)
            implements ClusterChange {
        @Override
        public List<List<String>> commands() {
            List<String> arguments = new ArrayList<>(List.of("cluster", "setup", name));
            founders.forEach(each -> arguments.addAll(List.of(each.name(), each.option())));
            witness.ifPresent(each -> arguments.addAll(List.of("--witness", each)));
            timing.ifPresent(profile -> arguments.addAll(List.of("--timing", profile)));
            return startingCommand(arguments);
        }
    }

    /** Adds a node, and starts it. */
    record AddNode(Machine machine) implements ClusterChange {
        @Override
        public List<List<String>> commands() {
            return startingCommand(
                    List.of("cluster", "node", "add", machine.name(), machine.option()));
        }
    }

    /** Adds a witness, which then starts at boot. */
    record AddWitness(Machine machine) implements ClusterChange {
        @Override
        public List<List<String>> commands() {
            return command(
                    "quorum", "witness", "add", machine.name(), machine.option(), "--enable");
        }
    }

    /** Removes a node or a witness, also one that cannot be reached. */
    record RemoveNode(String name) implements ClusterChange {
        @Override
        public List<List<String>> commands() {
            return command("cluster", "node", "remove", name, "--skip-offline");
        }

        /** Its advice is to do by hand what follows anyway. */
        @Override
        public boolean isQuiet() {
            return true;
        }
    }

    /** Replaces the cluster's CA, the nodes' keys and the key of the secrets. */
    record RotateKeys() implements ClusterChange {
        @Override
        public List<List<String>> commands() {
            return command("cluster", "rotate");
        }
    }

    /** Moves all resources off a node, or allows them there again. */
    record Standby(String name, boolean on) implements ClusterChange {
        @Override
        public List<List<String>> commands() {
            return command("node", on ? "standby" : "unstandby", name, "--wait=300");
        }
    }

    /** Replaces the timing profile. */
    record SetTiming(String previous, String profile) implements ClusterChange {
        @Override
        public List<List<String>> commands() {
            return command("property", "set", "timing=" + profile);
        }
    }

    /**
     * Stores a secret.
     *
     * @param value without one, the administrator is asked
     */
    record SetSecret(String name, Optional<String> value) implements ClusterChange {
        @Override
        public List<List<String>> commands() {
            return command("secret", "set", name);
        }

        @Override
        public Map<String, String> files() {
            return value.map(text -> Map.of("-", text)).orElse(Map.of());
        }

        @Override
        public String toString() {
            return "SetSecret[" + name + "]";
        }
    }

    /** Removes a secret that nothing refers to. */
    record RemoveSecret(String name) implements ClusterChange {
        @Override
        public List<List<String>> commands() {
            return command("secret", "remove", name);
        }
    }

    /**
     * Commits the difference between two configurations at once, and preserves concurrent changes.
     *
     * @param waitS the longest wait for the actions that follow, or 0 for none
     */
    record Push(Element before, Element after, int waitS) implements ClusterChange {
        @Override
        public List<List<String>> commands() {
            List<String> arguments =
                    new ArrayList<>(
                            List.of("cluster", "cib-push", "platform", "diff-against=before"));
            if (waitS > 0) {
                arguments.add("--wait=" + waitS);
            }
            return List.of(arguments);
        }

        @Override
        public Map<String, String> files() {
            return Map.of("before", CibWriter.write(before), "platform", CibWriter.write(after));
        }
    }

    /** Stops a resource and removes it with its constraints, or removes an alert. */
    record Delete(String id, boolean alert) implements ClusterChange {
        @Override
        public List<List<String>> commands() {
            return command(alert ? "alert" : "resource", "delete", id);
        }
    }

    /** Lets a disabled resource start. */
    record Enable(String id) implements ClusterChange {
        @Override
        public List<List<String>> commands() {
            return command("resource", "enable", id);
        }
    }

    /** Stops some resources, and keeps them stopped. */
    record Disable(List<String> ids) implements ClusterChange {
        @Override
        public List<List<String>> commands() {
            return List.of(
                    Stream.concat(Stream.of("resource", "disable", "--wait"), ids.stream())
                            .toList());
        }

        @Override
        public boolean isQuiet() {
            return true;
        }
    }

    /** Forgets the failures of a resource. */
    record CleanUp(String id) implements ClusterChange {
        @Override
        public List<List<String>> commands() {
            return command("resource", "cleanup", id);
        }

        @Override
        public boolean isQuiet() {
            return true;
        }
    }

    /** Stops a resource, and starts it again. */
    record Restart(String id) implements ClusterChange {
        @Override
        public List<List<String>> commands() {
            return command("resource", "restart", id);
        }

        /** pcs reports a success before any health check. */
        @Override
        public boolean isQuiet() {
            return true;
        }
    }

    /**
     * Keeps a resource off a machine for a limited time, or ends that early.
     *
     * @param seconds 0 to end it
     */
    record Ban(String id, String machine, long seconds) implements ClusterChange {
        @Override
        public List<List<String>> commands() {
            return seconds == 0
                    ? command("resource", "clear", id, machine)
                    : command("resource", "ban", id, machine, "lifetime=PT" + seconds + "S");
        }

        /** pcs warns that the ban lasts until it is removed. */
        @Override
        public boolean isQuiet() {
            return true;
        }
    }

    /** Moves a resource to another node. */
    record Move(String id) implements ClusterChange {
        @Override
        public List<List<String>> commands() {
            return command("resource", "move", id);
        }
    }

    /** Chooses whether the mounts of the shared files use the kernel's caches. */
    record CacheFiles(boolean on) implements ClusterChange {
        @Override
        public List<List<String>> commands() {
            return command("resource", "meta", SharedFiles.VOLUME, "cache=" + (on ? "true" : ""));
        }

        /** Returns whether a CIB has this choice. */
        boolean isIn(Element cib) {
            return on
                    == cib
                            .childOrEmpty("configuration")
                            .childOrEmpty("resources")
                            .children()
                            .stream()
                            .flatMap(each ->
                                    Stream.concat(
                                            Stream.of(each), each.children("primitive").stream()))
                            .filter(each -> each.id().equals(SharedFiles.VOLUME))
                            .flatMap(each ->
                                    NameValues.first(each.children("meta_attributes"), "cache")
                                            .stream())
                            .anyMatch("true"::equals);
        }
    }

    /** Orders a clone after the mounts of the shared files. */
    record OrderAfterFiles(String name) implements ClusterChange {
        @Override
        public List<List<String>> commands() {
            return command(
                    "constraint", "order", SharedFiles.VOLUME + "-clone", "then", name + "-clone");
        }

        /** Returns whether a CIB has this constraint. */
        public boolean isIn(Element cib) {
            return cib
                    .childOrEmpty("configuration")
                    .childOrEmpty("constraints")
                    .children("rsc_order")
                    .stream()
                    .anyMatch(each ->
                            (SharedFiles.VOLUME + "-clone").equals(each.attribute("first"))
                                    && (name + "-clone").equals(each.attribute("then")));
        }
    }
}
