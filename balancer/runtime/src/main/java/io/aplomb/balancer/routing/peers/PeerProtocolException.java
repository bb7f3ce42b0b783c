package io.aplomb.balancer.routing.peers;

import java.io.Serial;

/** Signals a protocol violation by a peer, which closes the connection. */
final class PeerProtocolException extends Exception {

    @Serial private static final long serialVersionUID = 1;

    private final PeerMessage.ErrorMessage errorMessage;

    private PeerProtocolException(PeerMessage.ErrorMessage errorMessage, String message) {
        super(message);
        this.errorMessage = errorMessage;
    }

    static PeerProtocolException malformed(String message) {
        return new PeerProtocolException(PeerMessage.ErrorMessage.PROTOCOL, message);
    }

    static PeerProtocolException tooLong(long length) {
        return new PeerProtocolException(
                PeerMessage.ErrorMessage.SIZE_LIMIT, "message too long: " + length + " bytes");
    }

    /** Returns the error message to send to the peer. */
    PeerMessage.ErrorMessage errorMessage() {
        return errorMessage;
    }
}
