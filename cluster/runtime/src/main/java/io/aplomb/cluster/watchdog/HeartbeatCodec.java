package io.aplomb.cluster.watchdog;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.aplomb.base.Check;
import io.aplomb.cluster.lease.Heartbeat;
import io.aplomb.cluster.link.Peer;
import io.aplomb.cluster.path.PathCodec;
import io.aplomb.cluster.path.PathProbe;
import io.aplomb.cluster.watchdog.proto.HeartbeatProto;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import javax.crypto.Mac;

/**
 * Encodes and authenticates heartbeat datagrams. {@link LeaseKeeper} makes replayed ones harmless.
 * Not thread-safe.
 */
final class HeartbeatCodec {

    /** The tag and the length of the padding. */
    private static final int PADDING_HEADER_BYTES = 3;

    private final String self;
    private final Map<String, Mac> outgoing = new HashMap<>();
    private final Map<String, Mac> incoming = new HashMap<>();

    /** The content of an authenticated datagram. */
    sealed interface Content {}

    /** An authenticated heartbeat. */
    record Received(String sender, Heartbeat heartbeat) implements Content {}

    /** An authenticated probe. */
    record Probed(String sender, PathProbe probe) implements Content {}

    HeartbeatCodec(HeartbeatNetwork network) {
        self = network.self();
        for (Peer peer : network.peers()) {
            outgoing.put(peer.name(), HeartbeatNetwork.mac(network.keyFor(peer)));
            ByteString key = network.keys().get(peer.id());
            if (key != null) {
                incoming.put(peer.name(), HeartbeatNetwork.mac(key));
            }
        }
    }

    /** Returns the datagram for a peer, which must be a member. */
    byte[] encode(String peer, Heartbeat heartbeat) {
        byte[] body = toProto(heartbeat).toByteArray();
        return HeartbeatProto.Datagram.newBuilder()
                .setSender(self)
                .setBody(ByteString.copyFrom(body))
                .setMac(ByteString.copyFrom(Check.present(outgoing.get(peer), peer).doFinal(body)))
                .build()
                .toByteArray();
    }

    /** Returns the datagram of a probe, with its padding. */
    byte[] encode(String peer, PathProbe probe) {
        ByteString body = PathCodec.encode(probe);
        HeartbeatProto.Datagram datagram =
                HeartbeatProto.Datagram.newBuilder()
                        .setSender(self)
                        .setProbe(body)
                        .setMac(
                                ByteString.copyFrom(
                                        signProbe(Check.present(outgoing.get(peer), peer), body)))
                        .build();
        int missingBytes =
                probe.paddedBytes() - datagram.getSerializedSize() - PADDING_HEADER_BYTES;
        return missingBytes <= 0
                ? datagram.toByteArray()
                : datagram.toBuilder()
                        .setPadding(ByteString.copyFrom(new byte[missingBytes]))
                        .build()
                        .toByteArray();
    }

    private static byte[] signProbe(Mac mac, ByteString probe) {
        mac.update((byte) 0);
        return mac.doFinal(probe.toByteArray());
    }

    /** Returns the content of a datagram, or empty if it is malformed or not authentic. */
    Optional<Content> decode(ByteBuffer bytes) {
        try {
            HeartbeatProto.Datagram datagram = HeartbeatProto.Datagram.parseFrom(bytes);
            Mac mac = incoming.get(datagram.getSender());
            if (mac != null && !datagram.getProbe().isEmpty()) {
                return MessageDigest.isEqual(
                                signProbe(mac, datagram.getProbe()),
                                datagram.getMac().toByteArray())
                        ? Optional.of(
                                new Probed(
                                        datagram.getSender(), PathCodec.probe(datagram.getProbe())))
                        : Optional.empty();
            }
            byte[] body = datagram.getBody().toByteArray();
            if (mac == null
                    || !MessageDigest.isEqual(mac.doFinal(body), datagram.getMac().toByteArray())) {
                return Optional.empty();
            }
            Heartbeat heartbeat = fromProto(HeartbeatProto.Heartbeat.parseFrom(body));
            return Optional.of(new Received(datagram.getSender(), heartbeat));
        } catch (InvalidProtocolBufferException | IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    private static HeartbeatProto.Heartbeat toProto(Heartbeat heartbeat) {
        Heartbeat.Sender sender = heartbeat.sender();
        return HeartbeatProto.Heartbeat.newBuilder()
                .setIncarnation(heartbeat.incarnation())
                .setSentNs(heartbeat.sentNs())
                .setEchoNs(heartbeat.echoNs())
                .setIntervalMs(heartbeat.intervalMs())
                .setUrgent(heartbeat.urgent())
                .setSession(sender.session())
                .setPhase(LeaseCodec.toProto(sender.phase()))
                .setLeaderContact(sender.leaderContact())
                .putAllSuspicions(LeaseCodec.mapValues(sender.suspicions(), LeaseCodec::toProto))
                .setGrantSession(heartbeat.grant().session())
                .setGrantDurationMs(heartbeat.grant().durationMs())
                .build();
    }

    private static Heartbeat fromProto(HeartbeatProto.Heartbeat heartbeat) {
        return new Heartbeat(
                heartbeat.getIncarnation(),
                heartbeat.getSentNs(),
                heartbeat.getEchoNs(),
                heartbeat.getIntervalMs(),
                heartbeat.getUrgent(),
                new Heartbeat.Sender(
                        heartbeat.getSession(),
                        LeaseCodec.fromProto(heartbeat.getPhase()),
                        heartbeat.getLeaderContact(),
                        LeaseCodec.mapValues(heartbeat.getSuspicionsMap(), LeaseCodec::fromProto)),
                new Heartbeat.Grant(heartbeat.getGrantSession(), heartbeat.getGrantDurationMs()));
    }
}
