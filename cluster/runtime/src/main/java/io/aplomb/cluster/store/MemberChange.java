package io.aplomb.cluster.store;

import java.io.IOException;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;

/**
 * Changes the Raft membership while the store is running, in steps that are each safe (joint
 * consensus; Ongaro and Ousterhout, section 6):
 *
 * <ol>
 *   <li>New members become listeners and catch up without a vote.
 *   <li>If the leader is to be removed, it transfers leadership first, because it would otherwise
 *       keep acting as the leader.
 *   <li>Each further step adds or removes one voter, so that any old majority overlaps any new one.
 *       A new leader of Ratis leaves a joint configuration without having committed it.
 *   <li>The remaining old listeners are removed.
 * </ol>
 *
 * If the change is interrupted, the membership is that of a completed step, and the same change can
 * be requested again.
 *
 * <p>Blocks. Only one change may run at a time.
 */
final class MemberChange {
    private static final long DEADLINE_NS = 90_000_000_000L;
    private static final long RETRY_DELAY_MS = 50;

    /**
     * A listener that lags by fewer entries counts as caught up. It receives the rest with the next
     * entries.
     */
    private static final long CAUGHT_UP_LAG = 100;

    /** Timeout of a leadership transfer, which allows for one election. */
    private static final long TRANSFER_MS = 3000;

    private final RatisServer server;
    private final RaftServer.Division division;
    private final BooleanSupplier closed;
    private final long deadlineNs = System.nanoTime() + DEADLINE_NS;

    MemberChange(RatisServer server, BooleanSupplier closed) {
        this.server = server;
        this.closed = closed;
        this.division = server.division();
    }

    void changeTo(Members target) throws StoreException, InterruptedException {
        refuseDemotion(members(), target);
        update(now -> now.withListeners(target.all().toList()));
        for (Member voter : target.voters()) {
            if (!members().votes(voter.id())) {
                awaitCaughtUp(voter);
            }
        }
        transferIfLeaving(target);
        replaceVoters(target);
        update(_ -> target);
    }

    void add(Member member, boolean votes) throws StoreException, InterruptedException {
        update(now -> now.withListeners(List.of(member)));
        if (votes) {
            awaitCaughtUp(member);
            update(now -> now.withPromoted(member.id()));
        }
    }

    private static void refuseDemotion(Members now, Members target) throws StoreException {
        if (target.voters().isEmpty()) {
            throw new StoreException.NotCommitted("no voters would be left");
        }
        if (target.voters().stream().allMatch(Member::isWitness)) {
            throw new StoreException.NotCommitted(
                    "only witnesses would be left as voters, and none of them can lead");
        }
        for (Member listener : target.listeners()) {
            if (now.votes(listener.id())) {
                throw new StoreException.NotCommitted(
                        listener.name()
                                + " is a voter and cannot become a listener; remove it and add it again"
                                + " under a new id");
            }
        }
        for (Member member : target.all().toList()) {
            Optional<Member> known = now.find(member.id());
            if (known.isPresent()
                    && (known.get().port() != member.port()
                            || !known.get().host().equals(member.host()))) {
                throw new StoreException.NotCommitted(
                        member.name()
                                + " has a different address; remove it and add it again under a new id");
            }
        }
    }

    /** Promotes each new voter and then removes an old one, and finally removes the rest. */
    private void replaceVoters(Members target) throws StoreException, InterruptedException {
        // Voters that are behind go first, because they may be down.
        Iterator<Member> leaving =
                members().voters().stream()
                        .filter(voter -> !target.votes(voter.id()))
                        .sorted(Comparator.comparingLong(this::commitIndex))
                        .iterator();
        for (Member voter : target.voters()) {
            if (!members().votes(voter.id())) {
                update(now -> now.withPromoted(voter.id()));
                if (leaving.hasNext()) {
                    removeVoter(leaving.next());
                }
            }
        }
        while (leaving.hasNext()) {
            removeVoter(leaving.next());
        }
    }

    private void removeVoter(Member voter) throws StoreException, InterruptedException {
        update(now -> now.withoutVoter(voter.id()));
    }

    /** Returns the index up to which a member is known to have committed, or the least long. */
    private long commitIndex(Member member) {
        String id = member.id().toString();
        return division.getCommitInfos().stream()
                .filter(info -> info.getServer().getId().toStringUtf8().equals(id))
                .mapToLong(CommitInfoProto::getCommitIndex)
                .max()
                .orElse(Long.MIN_VALUE);
    }

    private void transferIfLeaving(Members target) throws StoreException, InterruptedException {
        retryUntil(
                "transfer leadership",
                leader -> target.votes(RatisConversions.memberId(leader)),
                leader -> {
                    MemberId successor = successor(target);
                    RaftClientReply reply =
                            server.transfer(
                                    leader, RatisConversions.peerId(successor), TRANSFER_MS);
                    return reply.isSuccess() ? "" : String.valueOf(reply.getException());
                });
    }

    /** Returns a current voter that remains in the target membership and may lead. */
    private MemberId successor(Members target) throws IOException {
        Members now = members();
        return target.voters().stream()
                .filter(member -> now.votes(member.id()) && !member.isWitness())
                .findFirst()
                .map(Member::id)
                .orElseThrow(() -> new IOException("no remaining voter can lead"));
    }

    /** Transfers leadership to a voter and returns once it is the leader. */
    void transferTo(MemberId to) throws StoreException, InterruptedException {
        RaftPeerId successor = RatisConversions.peerId(to);
        if (!members().votes(to) || members().find(to).filter(Member::isWitness).isPresent()) {
            throw new StoreException.NotCommitted(to + " is not a voter that may lead");
        }
        retryUntil(
                "transfer leadership to " + to,
                successor::equals,
                leader -> {
                    RaftClientReply reply = server.transfer(leader, successor, TRANSFER_MS);
                    return reply.isSuccess() ? "" : String.valueOf(reply.getException());
                });
    }

    /** Applies a function to the current members until it has nothing left to change. */
    private void update(UnaryOperator<Members> step) throws StoreException, InterruptedException {
        retryUntil(
                "change the members",
                leader -> {
                    Members now = members();
                    return step.apply(now).equals(now)
                            && division.getRaftConf().getPreviousPeers().isEmpty();
                },
                leader -> {
                    Members now = members();
                    RaftClientReply reply = server.setMembers(leader, now, step.apply(now));
                    return reply.isSuccess() ? "" : String.valueOf(reply.getException());
                });
    }

    private void awaitCaughtUp(Member member) throws StoreException, InterruptedException {
        retryUntil(
                "let " + member.name() + " catch up",
                leader ->
                        commitIndex(member)
                                > division.getRaftLog().getLastCommittedIndex() - CAUGHT_UP_LAG,
                leader -> "");
    }

    /** A request to the leader. Returns an empty string, or the reason why it failed. */
    private interface Request {
        String send(RaftPeerId leader) throws IOException;
    }

    /** Repeats a request to the current leader until the condition holds or the deadline passes. */
    private void retryUntil(String action, Predicate<RaftPeerId> done, Request request)
            throws StoreException, InterruptedException {
        String lastError = "there was no leader";
        while (System.nanoTime() < deadlineNs && !closed.getAsBoolean()) {
            RaftPeerId leader = division.getInfo().getLeaderId();
            if (leader != null) {
                if (done.test(leader)) {
                    return;
                }
                try {
                    lastError = request.send(leader);
                } catch (IOException | RuntimeException failed) {
                    lastError = String.valueOf(failed.getMessage());
                }
                if (done.test(leader)) {
                    return;
                }
            }
            Thread.sleep(RETRY_DELAY_MS);
        }
        throw new StoreException.Unknown(
                "could not " + action + " in time" + (lastError.isEmpty() ? "" : ": " + lastError));
    }

    private Members members() {
        return RatisConversions.members(division.getRaftConf());
    }
}
