package io.aplomb.cluster.controller;

/**
 * Thrown when this build cannot interpret the cluster's data. The node must stop applying the log.
 * The message is meant for the operator.
 */
public final class IncompatibleVersionException extends RuntimeException {
    private static final long serialVersionUID = 1;

    IncompatibleVersionException(String message) {
        super(message);
    }
}
