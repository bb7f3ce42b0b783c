package io.aplomb.cluster.store;

/** Failure of a command, a read barrier or a membership change. */
abstract sealed class StoreException extends Exception {
    private static final long serialVersionUID = 1;

    private StoreException(String message) {
        super(message);
    }

    /** The request was not committed and never will be. */
    public static final class NotCommitted extends StoreException {
        private static final long serialVersionUID = 1;

        public NotCommitted(String message) {
            super(message);
        }
    }

    /**
     * There was no leader before the deadline, so the request was not committed and never will be.
     */
    public static final class NoLeader extends StoreException {
        private static final long serialVersionUID = 1;

        public NoLeader(String message) {
            super(message);
        }
    }

    /**
     * The outcome is unknown, because a leader received the request and stopped responding. It may
     * have been committed or may still be; only reading the state can show which.
     */
    public static final class Unknown extends StoreException {
        private static final long serialVersionUID = 1;

        public Unknown(String message) {
            super(message);
        }
    }
}
