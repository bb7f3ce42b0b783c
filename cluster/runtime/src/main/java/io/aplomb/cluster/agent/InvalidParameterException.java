package io.aplomb.cluster.agent;

import java.io.IOException;

/** Thrown when the parameters of a resource are invalid on every node. */
public final class InvalidParameterException extends IOException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception whose message names the parameter, for the operator. */
    public InvalidParameterException(String message) {
        super(message);
    }
}
