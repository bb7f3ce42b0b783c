package io.aplomb.cluster.path;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The nodes that a service needs. Immutable.
 *
 * @param parts the parts of the service, such as an application or a complete copy of the data
 * @param impaired the nodes on which a part is stopped or fails
 * @param preferred the nodes whose roles are costly to move, such as a primary's
 * @param exempt the nodes whose paths are not judged
 * @param port the port of the database's primary, if there is one
 */
public record Requirements(
        List<Part> parts,
        Set<String> impaired,
        Set<String> preferred,
        Set<String> exempt,
        Optional<Port> port) {
    /** Copies the collections. */
    public Requirements {
        parts = List.copyOf(parts);
        impaired = Set.copyOf(impaired);
        preferred = Set.copyOf(preferred);
        exempt = Set.copyOf(exempt);
    }

    /** A part that is available if all nodes of any one alternative serve. */
    public record Part(List<Set<String>> alternatives) {
        /** Copies the list. */
        public Part {
            alternatives = List.copyOf(alternatives);
        }

        /** Returns a part that any one of some nodes can provide. */
        public static Part anyOf(Collection<String> nodes) {
            return anyOf(1, List.copyOf(nodes));
        }

        /** Returns a part that any {@code count} of some nodes can provide together. */
        public static Part anyOf(int count, List<String> nodes) {
            if (count == 0) {
                return new Part(List.of(Set.of()));
            }
            List<Set<String>> alternatives = new ArrayList<>();
            for (int first = 0; first < nodes.size(); first++) {
                for (Set<String> rest :
                        anyOf(count - 1, nodes.subList(first + 1, nodes.size())).alternatives) {
                    Set<String> together = new HashSet<>(rest);
                    together.add(nodes.get(first));
                    alternatives.add(Set.copyOf(together));
                }
            }
            return new Part(alternatives);
        }

        boolean isProvidedBy(Set<String> nodes) {
            return alternatives.stream().anyMatch(nodes::containsAll);
        }
    }

    /**
     * A TCP port on a node's first address.
     *
     * @param clients the nodes that must reach it, including the server's own
     */
    public record Port(String server, int number, Set<String> clients) {}
}
