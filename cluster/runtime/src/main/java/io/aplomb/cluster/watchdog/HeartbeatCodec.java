package io.aplomb.cluster.watchdog;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.aplomb.base.Check;
import io.aplomb.cluster.lease.Heartbeat;
import io.aplomb.cluster.link.Peer;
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

    private final String self;
    private final Map<String, Mac> outgoing = new HashMap<>();
    private final Map<String, Mac> incoming = new HashMap<>();

    /** An authenticated heartbeat. */
    record Received(String sender, Heartbeat heartbeat) {}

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

    /** Returns the content of a datagram, or empty if it is malformed or not authentic. */
    Optional<Received> decode(ByteBuffer bytes) {
        try {
            HeartbeatProto.Datagram datagram = HeartbeatProto.Datagram.parseFrom(bytes);
            Mac mac = incoming.get(datagram.getSender());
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
