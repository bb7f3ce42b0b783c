package io.aplomb.sites.node;

import com.google.protobuf.ByteString;
import io.aplomb.api.event.EventKind;
import io.aplomb.base.RefusedException;
import io.aplomb.cluster.alert.AlertEvent.ResourceNotice;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.controller.Command;
import io.aplomb.cluster.controller.Reply;
import io.aplomb.cluster.controller.ResourceState;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.cluster.node.ResourceStates;
import io.aplomb.sites.model.Pairing;
import io.aplomb.sites.model.PairingCodec;
import io.aplomb.sites.model.SiteEvent;
import io.aplomb.sites.model.Ticket;
import io.aplomb.sites.ticket.Decisions;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The committed state of this site, in the cluster's store. Thread-safe. */
public record SiteStore(ClusterNode node) {

    static final String KEY = "site/pairing";

    /** Each refusal means that another node has committed, so few attempts are needed. */
    private static final int MAX_ATTEMPTS = 50;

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
        try {
            return decode(node.currentState().get(READ_LIMIT_S, TimeUnit.SECONDS))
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

    static Optional<Pairing> decode(ClusterState state) {
        return Optional.ofNullable(state.resourceStates().get(KEY))
                .map(ResourceState::value)
                .filter(bytes -> !bytes.isEmpty())
                .map(PairingCodec::decode);
    }

    /** Commits the state of a site that is not linked yet. */
    public void create(Pairing pairing) throws IOException, InterruptedException {
        ClusterState state = node.state();
        if (decode(state).isPresent() || !submit(state, PairingCodec.encode(pairing), List.of())) {
            throw new IOException(pairing.name() + " is already linked to a site");
        }
    }

    /** Removes the state. */
    public void delete() throws IOException, InterruptedException {
        if (!submit(node.state(), ByteString.EMPTY, List.of())) {
            throw new IOException("the state of the site has changed meanwhile");
        }
    }

    /**
     * Commits a change, unless it leaves the state as it is, and returns the result.
     *
     * @throws IOException if the change is refused or the outcome is unknown
     */
    public Pairing commit(Change change) throws IOException, InterruptedException {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            ClusterState state = node.state();
            Pairing known = decode(state).orElseThrow(SiteStore::notLinked);
            Pairing next;
            try {
                next = change.apply(known);
            } catch (RefusedException refused) {
                throw new IOException(refused.getMessage(), refused);
            }
            List<SiteEvent> events =
                    next.history().stream()
                            .filter(each -> each.number() >= known.nextAttempt())
                            .toList();
            if (next.equals(known)
                    || submit(state, PairingCodec.encode(next), notices(next, events))) {
                events.forEach(each -> emit(next, each));
                return next;
            }
        }
        throw new IOException("the state of the site keeps changing");
    }

    /**
     * Commits a ticket that the other site or the arbitrator has shown, if it is a later one.
     *
     * @param running see {@link Decisions#learned}
     */
    Pairing learn(Ticket ticket, boolean running) throws IOException, InterruptedException {
        return commit(
                known -> Decisions.learned(known, ticket, running, System.currentTimeMillis()));
    }

    private List<ResourceNotice> notices(Pairing site, List<SiteEvent> events) {
        return events.stream()
                .filter(each -> each.kind().isAlert())
                .map(
                        each ->
                                new ResourceNotice(
                                        site.name(),
                                        node.self(),
                                        "site-" + each.kind().label(),
                                        each.text()))
                .toList();
    }

    private void emit(Pairing site, SiteEvent event) {
        EventKind kind =
                switch (event.kind()) {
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
                            DRILL ->
                            null;
                };
        if (kind != null) {
            node.eventSink().emit(kind, site.name(), event.text());
        }
    }

    private boolean submit(ClusterState base, ByteString value, List<ResourceNotice> notices)
            throws IOException, InterruptedException {
        ResourceState known = base.resourceStates().get(KEY);
        ResourceState next =
                new ResourceState(
                        known == null ? 1 : known.version() + 1, value, "", false, List.of());
        return ResourceStates.submit(node, new Command.SetResourceState(KEY, next, notices))
                instanceof Reply.Accepted;
    }
}
