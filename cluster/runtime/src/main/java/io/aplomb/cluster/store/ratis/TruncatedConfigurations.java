package io.aplomb.cluster.store.ratis;

import java.lang.reflect.Method;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;

/**
 * The configurations that a follower forgets when new entries replace the end of its log. Ratis
 * 3.3.0 adopts the new configurations first, and then discards all from the first replaced index on
 * (RaftServerImpl.notifyTruncatedLogEntry). The follower would count outdated voters. Thread-safe.
 */
final class TruncatedConfigurations {
    private static final String IMPL = "org.apache.ratis.server.impl.";
    private static final Method STATE = PrivateMembers.method(IMPL + "RaftServerImpl", "getState");
    private static final Method ADOPT =
            PrivateMembers.method(IMPL + "ServerState", "setRaftConf", LogEntryProto.class);

    private TruncatedConfigurations() {}

    /**
     * Adopts the configurations among entries that have just been appended, if they are missing.
     * The caller must still hold the {@link LogGate}, so that the entries are still in the log.
     */
    static void restore(RaftServer.Division division, List<LogEntryProto> appended) {
        for (LogEntryProto entry : appended) {
            if (entry.hasConfigurationEntry()
                    && entry.getIndex() > division.getRaftConf().getLogEntryIndex()) {
                PrivateMembers.call(ADOPT, PrivateMembers.call(STATE, division), entry);
            }
        }
    }
}
