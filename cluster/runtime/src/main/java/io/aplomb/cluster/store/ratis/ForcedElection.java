package io.aplomb.cluster.store.ratis;

import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.util.ProtoUtils;

/**
 * Election that starts immediately and skips the pre-vote. Ratis has no API for it, so the node
 * sends itself the request that a leader uses to transfer leadership (Ongaro, "Consensus: Bridging
 * Theory and Practice", 3.10).
 */
public final class ForcedElection {

    private ForcedElection() {}

    /**
     * Starts an election on this node.
     *
     * @return whether an election was started; false if this node is the leader or a listener, or
     *     has no entry of the current term
     */
    public static boolean start(RaftServer server, RaftServer.Division division)
            throws IOException {
        TermIndex last = division.getRaftLog().getLastEntryTermIndex();
        if (last == null) {
            SnapshotInfo snapshot = division.getStateMachine().getLatestSnapshot();
            last = snapshot == null ? null : snapshot.getTermIndex();
        }
        if (last == null || !division.getInfo().isFollower()) {
            return false;
        }
        RaftPeerId self = server.getId();
        RaftPeerId leader = division.getInfo().getLeaderId();
        RaftRpcRequestProto.Builder head =
                RaftRpcRequestProto.newBuilder()
                        .setRequestorId((leader == null ? self : leader).toByteString())
                        .setReplyId(self.toByteString())
                        .setRaftGroupId(
                                ProtoUtils.toRaftGroupIdProtoBuilder(
                                        division.getMemberId().getGroupId()));
        return server.startLeaderElection(
                        StartLeaderElectionRequestProto.newBuilder()
                                .setServerRequest(head)
                                .setLeaderLastEntry(last.toProto())
                                .build())
                .getServerReply()
                .getSuccess();
    }
}
