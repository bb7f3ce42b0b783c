package io.aplomb.cluster.schedule;

import java.util.List;

/** The placement decision for one resource, with the scores that led to it. Immutable. @param id the configured id, or the name of a clone instance @param role the next role @param now the nodes it currently runs on @param next the nodes it will run on @param wantedStopped whether its target role is Stopped @param instances the configured number of instances; 0 if it is not a clone @param threshold the number of failures after which it leaves a node @param places the score of each candidate node */
public record Account(
        String id,
        Role role,
        List<String> now,
        List<String> next,
        boolean managed,
        boolean blocked,
        boolean wantedStopped,
        int instances,
        int threshold,
        List<Place> places) {

    /** Copies the lists. */
    public Account {
        now = List.copyOf(now);
        next = List.copyOf(next);
        places = List.copyOf(places);
    }

    /** The resource's score on one node. @param score the total that decided the placement @param failures the effective fail count on the node @param contributions the parts of the score, in the order they were added */
    public record Place(
            Machine machine, int score, int failures, List<Contribution> contributions) {

        /** Copies the list. */
        public Place {
            contributions = List.copyOf(contributions);
        }
    }

    /** The state of a node. @param fencedFor the reason for fencing it; empty if it is not fenced */
    public record Machine(
            String name,
            boolean online,
            boolean unclean,
            boolean standby,
            boolean maintenance,
            boolean pending,
            boolean shutdown,
            String fencedFor) {

        /** Returns whether the node can run resources. */
        public boolean available() {
            return online && !unclean && !standby && !maintenance && !shutdown;
        }
    }
}
