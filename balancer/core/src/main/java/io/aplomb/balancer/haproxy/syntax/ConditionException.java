package io.aplomb.balancer.haproxy.syntax;

/** Signals an invalid condition in an {@code .if} line. */
final class ConditionException extends Exception {

    private static final long serialVersionUID = 1L;

    ConditionException(String message) {
        super(message);
    }
}
