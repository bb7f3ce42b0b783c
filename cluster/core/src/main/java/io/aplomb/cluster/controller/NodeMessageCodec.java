package io.aplomb.cluster.controller;

import com.google.protobuf.InvalidProtocolBufferException;
import io.aplomb.cluster.controller.proto.MessageProto;
import org.jspecify.annotations.Nullable;

/** Protobuf codec for the messages between nodes ({@code message.proto}). Pure. */
final class NodeMessageCodec {
    private NodeMessageCodec() {}

    static byte[] encode(NodeMessage message) {
        MessageProto.NodeMessage.Builder out = MessageProto.NodeMessage.newBuilder();
        switch (message) {
            case NodeMessage.RevocationAck it -> out.setRevocationAck(write(it));
            case NodeMessage.Generation it -> out.setGeneration(write(it));
        }
        return out.build().toByteArray();
    }

    /** Decodes a message, or returns null if it is malformed or of an unknown kind. */
    static @Nullable NodeMessage decode(byte[] bytes) {
        MessageProto.NodeMessage message;
        try {
            message = MessageProto.NodeMessage.parseFrom(bytes);
        } catch (InvalidProtocolBufferException malformed) {
            return null;
        }
        return switch (message.getBodyCase()) {
            case REVOCATION_ACK -> read(message.getRevocationAck());
            case GENERATION -> read(message.getGeneration());
            case BODY_NOT_SET -> null;
        };
    }

    private static MessageProto.RevocationAck write(NodeMessage.RevocationAck it) {
        return MessageProto.RevocationAck.newBuilder()
                .setNode(it.node())
                .setSession(it.session())
                .setRevocation(it.revocation())
                .setRemainingMs(it.remainingMs())
                .build();
    }

    private static NodeMessage.RevocationAck read(MessageProto.RevocationAck it) {
        return new NodeMessage.RevocationAck(
                it.getNode(), it.getSession(), it.getRevocation(), it.getRemainingMs());
    }

    private static MessageProto.Generation write(NodeMessage.Generation it) {
        return MessageProto.Generation.newBuilder()
                .setNumber(it.number())
                .setAlone(it.alone())
                .setAcknowledged(it.acknowledged())
                .setNeedsAck(it.needsAck())
                .build();
    }

    private static NodeMessage.Generation read(MessageProto.Generation it) {
        return new NodeMessage.Generation(
                it.getNumber(), it.getAlone(), it.getAcknowledged(), it.getNeedsAck());
    }
}
