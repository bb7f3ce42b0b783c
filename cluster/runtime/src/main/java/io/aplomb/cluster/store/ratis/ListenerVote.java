package io.aplomb.cluster.store.ratis;

import java.io.IOException;
import java.lang.reflect.Method;
import java.time.Duration;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.RaftServer;

/**
 * The vote of a listener, which Ratis 3.3.0 always refuses. A candidate asks a listener only if its
 * own log promotes it. If the only voter steps down before the listener has that entry, it could
 * never be elected again. In Raft, a server therefore votes whatever its own configuration says
 * (Ongaro, Consensus: Bridging Theory and Practice, section 4.1).
 */
final class ListenerVote {
    private static final String IMPL = "org.apache.ratis.server.impl.";
    private static final Method ROLE = PrivateMembers.method(IMPL + "RaftServerImpl", "getRole");
    private static final Method SET_ROLE =
            PrivateMembers.method(IMPL + "RoleInfo", "transitionRole", RaftPeerRole.class);

    private ListenerVote() {}

    /**
     * Answers a request as a follower would. A listener remains one. The caller must have passed
     * the {@link LogGate}, so that no other thread promotes it or starts its timer.
     *
     * @throws IOException if the vote cannot be written, or the timer does not stop in time
     */
    static RequestVoteReplyProto answer(
            RaftServer.Division division, RequestVoteRequestProto request, Duration timeout)
            throws IOException, InterruptedException {
        if (!division.getInfo().isListener()) {
            return division.getRaftServer().requestVote(request);
        }
        ListenerTimer.stop(division, timeout);
        Object role = PrivateMembers.call(ROLE, division);
        synchronized (division) {
            PrivateMembers.call(SET_ROLE, role, RaftPeerRole.FOLLOWER);
            try {
                return division.getRaftServer().requestVote(request);
            } finally {
                PrivateMembers.call(SET_ROLE, role, RaftPeerRole.LISTENER);
            }
        }
    }
}
