package io.aplomb.cluster.store.ratis;

import java.lang.reflect.Method;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;

/**
 * Election that starts before the election timeout. It begins with the pre-vote (Ongaro,
 * "Consensus: Bridging Theory and Practice", 9.6), which a follower refuses while it has a leader.
 * It therefore replaces a leader only if a majority has timed out or called {@link #forgetLeader}.
 *
 * <p>Ratis has no API for either step. The methods block while the server's monitor is held.
 */
public final class EarlyElection {
    private static final String SERVER = "org.apache.ratis.server.impl.RaftServerImpl";
    private static final Method CHANGE_TO_CANDIDATE =
            PrivateMembers.method(SERVER, "changeToCandidate", boolean.class);
    private static final Method STATE = PrivateMembers.method(SERVER, "getState");
    private static final Method SET_LEADER =
            PrivateMembers.method(
                    "org.apache.ratis.server.impl.ServerState",
                    "setLeader",
                    RaftPeerId.class,
                    Object.class);

    private EarlyElection() {}

    /** Makes a follower of the given leader grant pre-votes, until it hears from a leader again. */
    public static void forgetLeader(RaftServer.Division division, RaftPeerId leader) {
        synchronized (division) {
            if (division.getInfo().isFollower()
                    && leader.equals(division.getInfo().getLeaderId())) {
                PrivateMembers.call(
                        SET_LEADER, PrivateMembers.call(STATE, division), null, "suspected");
            }
        }
    }

    /**
     * Starts an election if this node is a voting follower that knows of no leader.
     *
     * @return whether an election was started
     */
    public static boolean start(RaftServer.Division division) {
        synchronized (division) {
            boolean eligible =
                    division.getInfo().isAlive()
                            && division.getInfo().isFollower()
                            && division.getInfo().getLeaderId() == null
                            && division.getRaftConf().getCurrentPeers().stream()
                                    .anyMatch(peer -> peer.getId().equals(division.getId()));
            if (eligible) {
                PrivateMembers.call(CHANGE_TO_CANDIDATE, division, false);
            }
            return eligible;
        }
    }
}
