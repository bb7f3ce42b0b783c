package io.aplomb.cluster.pcs;

import java.util.List;

/**
 * Source of the available resource and fence agents. Implementations may run external programs;
 * they are called on the thread that runs the command.
 */
public interface AgentCatalog {

    /** The result of looking up an agent. */
    sealed interface Lookup {}

    /** The agent exists. */
    record Found(AgentMetadata metadata) implements Lookup {}

    /**
     * The agent does not exist, or its metadata is unusable.
     *
     * @param reason without a final period, such as {@code No such file or directory}
     */
    record Absent(String reason) implements Lookup {}

    /** Returns an empty catalog. */
    static AgentCatalog none() {
        return new AgentCatalog() {
            @Override
            public Lookup lookup(String name) {
                return new Absent("there are no agents here");
            }

            @Override
            public List<String> names() {
                return List.of();
            }
        };
    }

    /**
     * Looks up an agent's metadata.
     *
     * @param name the full name: {@code ocf:heartbeat:IPaddr2}, {@code systemd:sshd}, {@code
     *     stonith:fence_virsh}
     */
    Lookup lookup(String name);

    /**
     * Returns the full names of all agents: {@code ocf:}, {@code systemd:}, {@code service:},
     * {@code lsb:}, {@code aplomb:}, {@code stonith:}.
     */
    List<String> names();
}
