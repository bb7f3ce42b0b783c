package io.aplomb.cluster.store.ratis;

import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;

/**
 * Log appender that sends an early heartbeat to a follower that has an entry but does not know that
 * it is committed. A follower that is slower than the majority would otherwise apply the entry only
 * after the next regular heartbeat.
 */
final class PromptAppender extends GrpcLogAppender {
    /** Minimum time between early heartbeats, which lets the reply to the previous one arrive. */
    private static final long INTERVAL_MS = 20;

    /** Silence after which a follower gets only regular heartbeats, because it may be down. */
    private static final long MAX_SILENCE_MS = 100;

    PromptAppender(RaftServer.Division division, LeaderState leader, FollowerInfo follower) {
        super(division, leader, follower);
    }

    @Override
    public GrpcServicesImpl getServerRpc() {
        return VoteRequests.of(getServer().getRaftServer()).transport();
    }

    @Override
    public long getHeartbeatWaitTimeMs() {
        long regularMs = super.getHeartbeatWaitTimeMs();
        FollowerInfo follower = getFollower();
        long applicable = Math.min(getRaftLog().getLastCommittedIndex(), follower.getMatchIndex());
        if (follower.getCommitIndex() >= applicable
                || follower.getLastRpcResponseTime().elapsedTimeMs() > MAX_SILENCE_MS) {
            return regularMs;
        }
        return Math.min(regularMs, INTERVAL_MS - follower.getLastRpcSendTime().elapsedTimeMs());
    }
}
