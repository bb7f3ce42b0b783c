package io.aplomb.balancer.routing.peers;

import java.io.Serial;

/** What another machine said against the protocol; its connection ends with this. */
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
                PeerMessage.Complaint.SIZE_LIMIT, "a message of " + octets + " octets");
    }

    /** What the other machine is told. */
    PeerMessage.Complaint complaint() {
        return complaint;
    }
}
