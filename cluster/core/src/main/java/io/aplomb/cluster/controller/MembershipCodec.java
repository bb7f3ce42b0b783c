package io.aplomb.cluster.controller;

/** Binary codec for a membership, which a node needs before it can contact its cluster. Pure. */
public final class MembershipCodec {
    private MembershipCodec() {}

    /** Encodes a membership. */
    public static byte[] encode(Membership membership) {
        return ElementCodec.encode(Trees.ofMembership(membership));
    }

    /**
     * Decodes a membership.
     *
     * @throws IllegalArgumentException if the bytes are malformed
     */
    public static Membership decode(byte[] bytes) {
        return Trees.membership(ElementCodec.decode(bytes));
    }
}
