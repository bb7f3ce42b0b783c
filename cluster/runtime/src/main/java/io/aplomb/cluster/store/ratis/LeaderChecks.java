package io.aplomb.cluster.store.ratis;

import java.lang.reflect.Method;
import java.util.Optional;
import org.apache.ratis.server.RaftServer;

/**
 * The periodic checks of a leader: it abandons the addition of a member that does not respond,
 * steps down without a majority, and yields to a voter of higher priority. Ratis 3.3.0 runs them
 * only after an election timeout without any write (LeaderStateImpl.EventProcessor), which may
 * never happen.
 */
public final class LeaderChecks {
    private static final String IMPL = "org.apache.ratis.server.impl.";
    private static final String LEADER = IMPL + "LeaderStateImpl";
    private static final Method ROLE = PrivateMembers.method(IMPL + "RaftServerImpl", "getRole");
    private static final Method STATE = PrivateMembers.method(IMPL + "RoleInfo", "getLeaderState");
    private static final Method IS_STAGING = PrivateMembers.method(LEADER, "inStagingState");
    private static final Method CHECK_STAGING = PrivateMembers.method(LEADER, "checkStaging");
    private static final Method CHECK_MAJORITY = PrivateMembers.method(LEADER, "checkLeadership");
    private static final Method YIELD =
            PrivateMembers.method(LEADER, "checkPeersForYieldingLeader");

    private LeaderChecks() {}

    /**
     * Runs the checks if this node is the leader. Blocks while the server's monitor is held.
     *
     * @throws IllegalStateException if Ratis fails to step down
     */
    public static void run(RaftServer.Division division) {
        synchronized (division) {
            if (division.getInfo().isAlive()
                    && PrivateMembers.call(STATE, PrivateMembers.call(ROLE, division))
                            instanceof Optional<?> leader) {
                leader.ifPresent(LeaderChecks::check);
            }
        }
    }

    private static void check(Object leader) {
        if (Boolean.TRUE.equals(PrivateMembers.call(CHECK_MAJORITY, leader))) {
            boolean staging = Boolean.TRUE.equals(PrivateMembers.call(IS_STAGING, leader));
            PrivateMembers.call(staging ? CHECK_STAGING : YIELD, leader);
        }
    }
}
