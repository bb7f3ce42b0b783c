package io.aplomb.sites.node;

import io.aplomb.api.event.EventKind;
import io.aplomb.base.RefusedException;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.cluster.node.ReplicatedValue;
import io.aplomb.cluster.node.ValueEvents;
import io.aplomb.cluster.node.ValueType;
import io.aplomb.sites.model.Pairing;
import io.aplomb.sites.model.PairingCodec;
import io.aplomb.sites.model.SiteEvent;
import io.aplomb.sites.model.Ticket;
import io.aplomb.sites.ticket.Decisions;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** The committed state of this site, in the cluster's store. Thread-safe. */
public record SiteStore(ClusterNode node) {

    private static final ValueType<Pairing> TYPE =
            ValueType.of("site", PairingCodec::encode, PairingCodec::decode)
                    .withEvents(SiteStore::events);
    private static final String NAME = "pairing";

    private static final long READ_LIMIT_S = 3;

    /** A pure function of the state. */
    public interface Change {

        /** Returns the next state, or an equal one for no change. */
        Pairing apply(Pairing known) throws RefusedException;
    }

    /** Returns the state that this node has last applied; empty if the site is not linked. */
    public Optional<Pairing> find() {
        return decode(node.state());
    }

    /** Like {@link #find}, for a site that must be linked. */
    public Pairing pairing() throws IOException {
        return find().orElseThrow(SiteStore::notLinked);
    }

    /** Returns a state that includes every earlier commit, which requires a quorum. */
    Pairing current() throws IOException {
        return await(node.currentState());
    }

    /** Returns a state of the last few seconds; see {@link ClusterNode#recentState}. */
    Pairing recent() throws IOException {
        return await(node.recentState());
    }

    private static Pairing await(Future<ClusterState> state) throws IOException {
        try {
            return decode(state.get(READ_LIMIT_S, TimeUnit.SECONDS))
                    .orElseThrow(SiteStore::notLinked);
        } catch (ExecutionException | TimeoutException unavailable) {
            throw new IOException("its cluster has no quorum", unavailable);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IOException("its daemon is shutting down", interrupted);
        }
    }

    private static IOException notLinked() {
        return new IOException("the cluster is not linked to another site; see: aplomb site link");
    }

    /** Returns the pairing in a state, if its site is linked. */
    public static Optional<Pairing> decode(ClusterState state) {
        return TYPE.read(state, NAME);
    }

    private ReplicatedValue<Pairing> value() {
        return new ReplicatedValue<>(node, TYPE, NAME);
    }

    /** Commits the state of a site that is not linked yet. */
    public void create(Pairing pairing) throws IOException, InterruptedException {
        ClusterState state = node.state();
        if (decode(state).isPresent() || !value().compareAndSet(state, pairing)) {
            throw new IOException(
                    pairing.name()
                            + " is already linked to a site; to replace that, see \"A site is lost\" in the operations guide");
        }
    }

    /**
     * Returns the last state before the link was ended, which is kept while the other site may be
     * writing.
     */
    public ReplicatedValue<Pairing> former() {
        return new ReplicatedValue<>(node, TYPE, "former");
    }

    /** Removes the state. */
    public void delete() throws IOException, InterruptedException {
        value().remove();
    }

    /**
     * Commits a change, unless it leaves the state as it is, and returns the result.
     *
     * @throws IOException if the change is refused or the outcome is unknown
     */
    public Pairing commit(Change change) throws IOException, InterruptedException {
        return value().update(known -> apply(known.orElseThrow(SiteStore::notLinked), change))
                .value()
                .orElseThrow();
    }

    private static Optional<Pairing> apply(Pairing known, Change change) throws IOException {
        try {
            return Optional.of(change.apply(known));
        } catch (RefusedException refused) {
            throw new IOException(refused.getMessage(), refused);
        }
    }

    /**
     * Commits a ticket that the other site or the arbitrator has shown, if it is a later one.
     *
     * @param running see {@link Decisions#learned}
     */
    Pairing learn(Ticket ticket, boolean running, long nowMs)
            throws IOException, InterruptedException {
        return commit(known -> Decisions.learned(known, ticket, running, nowMs));
    }

    private static void events(Pairing before, Pairing after, ValueEvents events) {
        for (SiteEvent each : after.history()) {
            if (each.number() >= before.nextAttempt()) {
                if (each.kind().isAlert()) {
                    events.alert(after.name(), "site-" + each.kind().label(), each.text());
                } else if (each.kind() == SiteEvent.Kind.DRILL && after.hasFailedDrill()) {
                    events.alert(after.name(), "site-drill-failed", each.text());
                }
                events.timeline(kind(each), after.name(), each.text());
            }
        }
    }

    private static @Nullable EventKind kind(SiteEvent event) {
        return switch (event.kind()) {
            case SWITCHOVER_STARTED -> EventKind.SITE_SWITCHOVER;
            case SUSPENDED, SUPERSEDED -> EventKind.SITE_STOPPED;
            case GRANTED -> EventKind.SITE_GRANTED;
            case ACTIVE -> EventKind.SITE_ACTIVE;
            case CONFIGURED,
                    SWITCHOVER_CANCELLED,
                    HANDED_OVER,
                    BOTH_WROTE,
                    SET_ASIDE,
                    ACKNOWLEDGED,
                    UNREACHABLE,
                    REACHABLE,
                    LAGGING,
                    CAUGHT_UP,
                    DRILL,
                    UNKNOWN ->
                    null;
        };
    }
}
