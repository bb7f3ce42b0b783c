package io.aplomb.storage.backup;

/**
 * A lock that a restic process has placed in a repository. Immutable.
 *
 * @param refreshedAtMs when it was last written, which a running process does every five minutes
 */
public record RepositoryLock(String host, int pid, long refreshedAtMs) {
    /**
     * A node that has left the cluster may be only cut off from it, so its lock must miss a
     * refresh.
     */
    private static final long OFFLINE_LIMIT_MS = 6 * 60_000;

    /** The age at which restic itself considers a lock stale. */
    private static final long UNKNOWN_LIMIT_MS = 30 * 60_000;

    /** The cluster's knowledge of the process that has placed a lock. */
    public enum Owner {
        /** A node has found the process. */
        RUNNING,
        /** The node with that host name has no such process. */
        EXITED,
        /** The host is a node that is offline. */
        OFFLINE,
        /** The host is not a node, or has not answered. */
        UNKNOWN
    }

    /** Returns whether the lock may be removed. */
    public boolean isAbandoned(Owner owner, long nowMs) {
        return switch (owner) {
            case RUNNING -> false;
            case EXITED -> true;
            case OFFLINE -> nowMs - refreshedAtMs > OFFLINE_LIMIT_MS;
            case UNKNOWN -> nowMs - refreshedAtMs > UNKNOWN_LIMIT_MS;
        };
    }
}
