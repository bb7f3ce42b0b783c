package io.aplomb.sites.ticket;

/**
 * Thrown when a request does not fit the state of the site. The message is for the administrator.
 */
public final class RefusedException extends Exception {

    private static final long serialVersionUID = 1;

    RefusedException(String message) {
        super(message);
    }
}
