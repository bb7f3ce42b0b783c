package io.aplomb.cluster.controller;

import io.aplomb.cluster.controller.proto.RecordProto;

/** Protobuf codec for a membership, which a node needs before it can contact its cluster. Pure. */
public final class MembershipCodec {
    private MembershipCodec() {}

    /** Encodes a membership. */
    public static byte[] encode(Membership membership) {
        return write(membership).toByteArray();
    }

    /**
     * Decodes a membership.
     *
     * @throws IllegalArgumentException if the bytes are malformed
     */
    public static Membership decode(byte[] bytes) {
        Membership membership = read(RecordCodec.parse(RecordProto.Membership.parser(), bytes));
        if (membership.members().isEmpty()) {
            throw new IllegalArgumentException("damaged: a membership without members");
        }
        return membership;
    }

    static RecordProto.Membership write(Membership it) {
        return RecordProto.Membership.newBuilder()
                .setCluster(it.cluster())
                .setId(it.id())
                .setGeneration(it.generation())
                .addAllMembers(it.members().stream().map(MembershipCodec::write).toList())
                .build();
    }

    static Membership read(RecordProto.Membership it) {
        return new Membership(
                it.getCluster(),
                it.getId(),
                it.getGeneration(),
                it.getMembersList().stream().map(MembershipCodec::read).toList());
    }

    private static RecordProto.Member write(Member it) {
        return RecordProto.Member.newBuilder()
                .setName(it.name())
                .setNumber(it.number())
                .setIdentity(it.identity())
                .setKind(write(it.kind()))
                .addAllAddresses(it.addresses())
                .setLinkPort(it.linkPort())
                .setStorePort(it.storePort())
                .build();
    }

    private static Member read(RecordProto.Member it) {
        return new Member(
                it.getName(),
                it.getNumber(),
                it.getIdentity(),
                read(it.getKind()),
                it.getAddressesList(),
                it.getLinkPort(),
                it.getStorePort());
    }

    private static RecordProto.MemberKind write(Member.Kind it) {
        return switch (it) {
            case VOTER -> RecordProto.MemberKind.MEMBER_KIND_VOTER;
            case LISTENER -> RecordProto.MemberKind.MEMBER_KIND_LISTENER;
            case WITNESS -> RecordProto.MemberKind.MEMBER_KIND_WITNESS;
        };
    }

    private static Member.Kind read(RecordProto.MemberKind it) {
        return switch (it) {
            case MEMBER_KIND_VOTER -> Member.Kind.VOTER;
            case MEMBER_KIND_LISTENER -> Member.Kind.LISTENER;
            case MEMBER_KIND_WITNESS -> Member.Kind.WITNESS;
            case MEMBER_KIND_UNSPECIFIED, UNRECOGNIZED ->
                    throw new IllegalArgumentException("unknown kind of member");
        };
    }
}
