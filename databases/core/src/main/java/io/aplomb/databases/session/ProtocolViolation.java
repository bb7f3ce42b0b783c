package io.aplomb.databases.session;

/** A malformed or unexpected message, which ends its session. */
final class ProtocolViolation extends RuntimeException {
    ProtocolViolation(String message) {
        super(message, null, false, false);
    }
}
