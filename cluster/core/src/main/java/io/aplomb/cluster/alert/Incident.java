package io.aplomb.cluster.alert;

import io.aplomb.cluster.alert.AlertEvent.ActiveResource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * An open incident: a failure whose consequences are not yet resolved. Immutable.
 *
 * @param id the number of the record that started it
 * @param subject the affected node or resource
 * @param operation the operation that failed; empty for a node
 * @param sinceMs when it started, in milliseconds since the epoch
 * @param missing the resources that must run again before it is resolved
 * @param nodeIsBack whether the lost node has rejoined
 */
public record Incident(
        long id,
        Kind kind,
        String subject,
        String operation,
        long sinceMs,
        List<ActiveResource> missing,
        boolean nodeIsBack) {

    /** The kind of root cause. */
    public enum Kind {
        /** A node was lost or fenced. */
        NODE,
        /** A resource failed. */
        RESOURCE,
        /** Fencing of a node failed. */
        FENCING
    }

    /** Copies the list. */
    public Incident {
        missing = List.copyOf(missing);
    }

    static Incident of(long id, Kind kind, String subject, long sinceMs) {
        return new Incident(id, kind, subject, "", sinceMs, List.of(), false);
    }

    boolean isAbout(Kind value, String name) {
        return kind == value && subject.equals(name);
    }

    boolean misses(String resource) {
        return missing.stream().anyMatch(active -> active.resource().equals(resource));
    }

    /** Returns whether no resource is missing; the node may still be away. */
    boolean hasNoMissingResources() {
        return missing.isEmpty();
    }

    Incident missing(Iterable<ActiveResource> more) {
        List<ActiveResource> all = new ArrayList<>(missing);
        for (ActiveResource active : more) {
            if (!all.contains(active)) {
                all.add(active);
            }
        }
        return new Incident(id, kind, subject, operation, sinceMs, all, nodeIsBack);
    }

    Incident without(Predicate<ActiveResource> found) {
        List<ActiveResource> left = missing.stream().filter(found.negate()).toList();
        return new Incident(id, kind, subject, operation, sinceMs, left, nodeIsBack);
    }

    Incident failedAt(String value) {
        return new Incident(id, kind, subject, value, sinceMs, missing, nodeIsBack);
    }

    Incident withNodeBack(boolean back) {
        return new Incident(id, kind, subject, operation, sinceMs, missing, back);
    }
}
