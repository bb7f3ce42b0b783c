package io.aplomb.databases.failover;

/** Thrown when an administrator's request is impossible in the current state of a replica set. */
public final class RefusedException extends Exception {
    private static final long serialVersionUID = 1;

    RefusedException(String message) {
        super(message);
    }
}
