package io.aplomb.databases.model;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.aplomb.base.EnumMapping;
import io.aplomb.databases.model.Verification.Finding;
import io.aplomb.databases.model.Verification.Server;
import io.aplomb.databases.model.proto.VerificationProto;
import java.util.TreeMap;

/** The protobuf form of a {@link VerificationState}, in which the cluster's store keeps it. */
public final class VerificationCodec {
    private static final EnumMapping<Verification.Kind, VerificationProto.FindingKind> KINDS =
            new EnumMapping<>(Verification.Kind.class, VerificationProto.FindingKind.class);

    private VerificationCodec() {}

    /** Encodes a state. */
    public static ByteString encode(VerificationState state) {
        VerificationProto.VerificationState.Builder out =
                VerificationProto.VerificationState.newBuilder()
                        .setIdentity(state.identity())
                        .putAllRequests(new TreeMap<>(state.requests()));
        state.last().servers().forEach(each -> out.addServers(write(each)));
        return out.build().toByteString();
    }

    /**
     * Decodes a state.
     *
     * @throws IllegalArgumentException if the bytes are malformed
     */
    public static VerificationState decode(ByteString bytes) {
        VerificationProto.VerificationState it;
        try {
            it = VerificationProto.VerificationState.parseFrom(bytes);
        } catch (InvalidProtocolBufferException malformed) {
            throw new IllegalArgumentException("malformed verification", malformed);
        }
        return new VerificationState(
                it.getIdentity(),
                new Verification(
                        it.getServersList().stream().map(VerificationCodec::read).toList()),
                it.getRequestsMap());
    }

    private static VerificationProto.VerifiedServer.Builder write(Server server) {
        VerificationProto.VerifiedServer.Builder out =
                VerificationProto.VerifiedServer.newBuilder()
                        .setNode(server.node())
                        .setPrimary(server.primary())
                        .setAtMs(server.atMs())
                        .setTables(server.tables())
                        .setSizeBytes(server.sizeBytes())
                        .setChangingRows(server.changingRows());
        for (Finding each : server.findings()) {
            out.addFindings(
                    VerificationProto.Finding.newBuilder()
                            .setKind(KINDS.write(each.kind()))
                            .setTable(each.table())
                            .setDetail(each.detail()));
        }
        return out;
    }

    private static Server read(VerificationProto.VerifiedServer it) {
        return new Server(
                it.getNode(),
                it.getPrimary(),
                it.getAtMs(),
                it.getTables(),
                it.getSizeBytes(),
                it.getChangingRows(),
                it.getFindingsList().stream().map(VerificationCodec::read).toList());
    }

    private static Finding read(VerificationProto.Finding it) {
        return new Finding(KINDS.read(it.getKind()), it.getTable(), it.getDetail());
    }
}
