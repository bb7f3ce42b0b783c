package io.aplomb.cluster.controller;

import java.util.List;

/**
 * A member node of the cluster. Immutable.
 *
 * @param number like Corosync's {@code nodeid}: from 1, never reused within a cluster
 * @param identity the certificate id, new at each join, so a wiped machine returns as a different
 *     member. If its data was created in an existing cluster, a slash and that generation follow,
 *     so that the store does not mistake it for its earlier self
 * @param addresses one per cluster network; the first is also used for the store
 * @param linkPort the port for heartbeats and messages
 * @param storePort the port of the replicated store
 */
public record Member(
        String name,
        int number,
        String identity,
        Kind kind,
        List<String> addresses,
        int linkPort,
        int storePort) {

    /** The role of a member. */
    public enum Kind {
        /** Votes and runs resources. */
        VOTER,
        /** Runs resources only. */
        LISTENER,
        /** Votes only. */
        WITNESS
    }

    /** Copies the addresses. */
    public Member {
        addresses = List.copyOf(addresses);
    }

    /** Returns whether it counts towards the quorum. */
    public boolean votes() {
        return kind != Kind.LISTENER;
    }

    /** Returns whether it can host resources. */
    public boolean runsResources() {
        return kind != Kind.WITNESS;
    }

    /** Returns the certificate id part of the identity. */
    public String certificateId() {
        int slash = identity.indexOf('/');
        return slash < 0 ? identity : identity.substring(0, slash);
    }

    /** Returns a copy whose identity marks its data as created in the given generation. */
    public Member withDataGeneration(long generation) {
        return new Member(
                name,
                number,
                certificateId() + '/' + generation,
                kind,
                addresses,
                linkPort,
                storePort);
    }

    /** Returns a copy with another role. */
    public Member withKind(Kind newKind) {
        return new Member(name, number, identity, newKind, addresses, linkPort, storePort);
    }
}
