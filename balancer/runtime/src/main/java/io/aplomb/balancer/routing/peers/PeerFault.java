package io.aplomb.balancer.routing.peers;

import java.io.Serial;

/** Signals a protocol violation by a peer, which closes the connection. */
final class PeerFault extends Exception {

    @Serial private static final long serialVersionUID = 1;

    private final PeerMessage.Complaint complaint;

    private PeerFault(PeerMessage.Complaint complaint, String message) {
        super(message);
        this.complaint = complaint;
    }

    static PeerFault malformed(String what) {
        return new PeerFault(PeerMessage.Complaint.PROTOCOL, what);
    }

    static PeerFault tooLong(long octets) {
        return new PeerFault(
                PeerMessage.Complaint.SIZE_LIMIT, "message too long: " + octets + " bytes");
    }

    /** Returns the error message to send to the peer. */
    PeerMessage.Complaint complaint() {
        return complaint;
    }
}
