package io.aplomb.host.notify;

/** Thrown when a notification could not be delivered. */
public final class UndeliveredException extends Exception {
    private static final long serialVersionUID = 1;

    private final boolean permanent;

    /**
     * Creates an exception.
     *
     * @param permanent whether the failure is permanent, so that a retry is pointless
     */
    public UndeliveredException(String reason, boolean permanent) {
        super(reason);
        this.permanent = permanent;
    }

    /** Returns whether a retry is pointless. */
    public boolean isPermanent() {
        return permanent;
    }
}
