package io.aplomb.cluster.store.ratis;

import java.lang.reflect.Field;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.AwaitToRun;

/**
 * The thread that evicts log segments from memory, which can deadlock the closing of a server in
 * Ratis 3.3.0. SegmentedRaftLog.close holds the log's write lock while it waits for this thread to
 * end, and the thread takes that lock after each change of the term.
 */
public final class CacheEviction {
    private static final Field TASK =
            PrivateMembers.field(
                    "org.apache.ratis.server.raftlog.segmented.SegmentedRaftLog", "cacheEviction");

    private CacheEviction() {}

    /** Stops the thread of a server that is about to be closed, and waits for it. Idempotent. */
    public static void stop(RaftServer.Division division) {
        RaftLog log;
        try {
            log = division.getRaftLog();
        } catch (IllegalStateException neverOpened) {
            return;
        }
        ((AwaitToRun) PrivateMembers.read(TASK, log)).close();
    }
}
