package io.aplomb.cluster.store.ratis;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.ServerImplUtils;
import org.apache.ratis.util.LifeCycle;

/**
 * The corrections that Ratis 3.3.0 needs after an election or a restart in the middle of the
 * admission of a voter. Without them, the group may never commit again. Thread-safe.
 */
public final class InterruptedAdmission {
    private static final String IMPL = "org.apache.ratis.server.impl.";
    private static final Method START_AS =
            PrivateMembers.method(IMPL + "RaftServerImpl", "startAsPeer", RaftPeerRole.class);
    private static final Field OLD_MEMBERS =
            PrivateMembers.field(IMPL + "RaftConfigurationImpl", "oldConf");

    private InterruptedAdmission() {}

    /**
     * Gives a role to a server that has just started, if its log ends before its admission does.
     * Ratis would refuse all vote requests until a leader contacts this server, although the
     * election of that leader may need its vote (RaftServerImpl.start).
     */
    public static void resume(RaftServer.Division division) {
        synchronized (division) {
            if (division.getInfo().getLifeCycleState() == LifeCycle.State.STARTING) {
                PrivateMembers.call(START_AS, division, RaftPeerRole.LISTENER);
            }
        }
    }

    /**
     * Removes the new voters of a joint configuration from its old listeners, in memory. No
     * majority changes. A new leader creates a log appender for each voter and then for each
     * listener, and would fail at a member that is both (the constructor of LeaderStateImpl).
     */
    static void forgetPromotedListeners(RaftServer.Division division) {
        RaftConfiguration joint = division.getRaftConf();
        List<RaftPeer> listeners = new ArrayList<>(joint.getPreviousPeers(RaftPeerRole.LISTENER));
        if (listeners.removeAll(joint.getCurrentPeers())) {
            RaftConfiguration corrected =
                    ServerImplUtils.newRaftConfiguration(
                            List.copyOf(joint.getCurrentPeers()),
                            List.copyOf(joint.getCurrentPeers(RaftPeerRole.LISTENER)),
                            joint.getLogEntryIndex(),
                            List.copyOf(joint.getPreviousPeers()),
                            listeners);
            PrivateMembers.write(OLD_MEMBERS, joint, PrivateMembers.read(OLD_MEMBERS, corrected));
        }
    }
}
