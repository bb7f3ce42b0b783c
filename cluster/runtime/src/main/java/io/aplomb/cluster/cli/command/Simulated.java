package io.aplomb.cluster.cli.command;

import io.aplomb.cluster.model.Element;
import io.aplomb.cluster.schedule.Picture;
import io.aplomb.cluster.schedule.Scheduler;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/** Predicts the effects of a changed CIB by simulation. */
final class Simulated {
    private Simulated() {}

    /** Returns the CIB after all resulting actions have succeeded. */
    static Element after(Element cib, OffsetDateTime now) {
        return Scheduler.decide(cib, now).simulate(List.of()).cib();
    }

    /** Returns the sorted names of the resources that would be stopped or demoted and, if {@code anyMove} is set, moved or promoted. */
    static List<String> affected(
            Element before, Element after, OffsetDateTime now, boolean anyMove) {
        Map<String, Picture.Copy> was = copies(before, now);
        Map<String, Picture.Copy> is = copies(after, now);
        TreeSet<String> names = new TreeSet<>();
        was.forEach(
                (id, copy) -> {
                    Picture.Copy later = is.get(id);
                    boolean gone = later == null || later.nodes().isEmpty();
                    boolean stopped = !copy.nodes().isEmpty() && gone;
                    boolean demoted = copy.promoted() && (later == null || !later.promoted());
                    boolean moved = later != null && !copy.nodes().equals(later.nodes());
                    boolean raised = later != null && !copy.promoted() && later.promoted();
                    if (stopped || demoted || (anyMove && (moved || raised))) {
                        names.add(copy.resource());
                    }
                });
        return List.copyOf(names);
    }

    private static Map<String, Picture.Copy> copies(Element cib, OffsetDateTime now) {
        Map<String, Picture.Copy> copies = new TreeMap<>();
        Picture.of(cib, now).copies().forEach(copy -> copies.put(copy.id(), copy));
        return copies;
    }
}
