package io.aplomb.cluster.schedule;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A cluster node in the scheduler's working state. */
final class Node {
    final String id;
    final String name;
    final boolean pingOnly;

    /** Whether this is a Pacemaker Remote node, which Aplomb never considers online. */
    final boolean remote;

    /** The permanent, transient and special attributes (such as {@code #uname}). */
    final Map<String, String> attributes = new LinkedHashMap<>();

    /** The remaining capacity, updated as resources are placed. */
    final Map<String, Integer> capacity = new LinkedHashMap<>();

    final List<Primitive> running = new ArrayList<>();

    /** The resources assigned to this node. */
    final List<Primitive> assigned = new ArrayList<>();

    boolean online;
    boolean standby;
    boolean standbyOnFail;
    boolean pending;
    boolean unclean;

    /** Whether the node has no entry in the status section. */
    boolean unseen;

    boolean shutdown;
    boolean expectedUp;
    boolean dc;
    boolean maintenance;

    /** Whether its operation history has been read. */
    boolean historyRead;

    /** The initial score of this node for every resource. */
    int baseScore;

    /** The sum of the priorities of the resources running on it. */
    int priority;

    Node(String id, String name, String kind) {
        this.id = id;
        this.name = name;
        this.pingOnly = kind.equals("ping");
        this.remote = kind.equals("remote");
    }

    @Nullable String attribute(String attribute) {
        return attributes.get(attribute);
    }

    boolean attributeIsTrue(String attribute) {
        return Settings.isTrue(attributes.get(attribute), false);
    }

    /** Returns whether the node can run resources. */
    boolean available() {
        return online && !shutdown && !unclean && !standby && !maintenance;
    }

    @Override
    public String toString() {
        return name;
    }
}
