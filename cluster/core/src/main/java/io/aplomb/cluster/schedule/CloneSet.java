package io.aplomb.cluster.schedule;

import io.aplomb.cluster.model.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A clone: several instances of one primitive or group. */
final class CloneSet extends Collective {
    final List<Resource> instances = new ArrayList<>();
    boolean ordered;
    int max;
    int maxPerNode = 1;
    int promotedMax;
    int promotedMaxPerNode;

    /** The number of instances created, including orphans. */
    int instancesCreated;

    /** 0 once the instances are sorted in promotion order, -1 before. */
    int promoted = -1;

    /** The clone's notifications by task, if it has notifications enabled. */
    final java.util.Map<String, Notification> notifications = new java.util.LinkedHashMap<>();

    CloneSet(String id, Element xml, Map<String, String> meta) {
        super(id, xml, null, meta);
    }

    @Override
    List<Resource> children() {
        return instances;
    }

    /** Returns whether there is one instance per node. */
    boolean isUniversal(int nodes) {
        return max == nodes;
    }
}
