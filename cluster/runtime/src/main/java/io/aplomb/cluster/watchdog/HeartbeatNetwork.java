package io.aplomb.cluster.watchdog;

import com.google.protobuf.ByteString;
import io.aplomb.cluster.link.Peer;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The members with which a node exchanges heartbeats, and the keys that authenticate them.
 *
 * <p>Each direction between two nodes has its own key. The sender derives it from its secret, and
 * its daemon passes it to the receiver over their TLS link. A member therefore cannot forge another
 * member's heartbeats, or redirect them to a third one. Immutable.
 *
 * @param secret this node's random secret, which never leaves the machine's memory
 * @param members all members, including this node
 * @param keys the keys that the peers have sent, by certificate ID
 */
record HeartbeatNetwork(
        String self, ByteString secret, List<Peer> members, Map<UUID, ByteString> keys) {

    static final int KEY_BYTES = 32;
    private static final String ALGORITHM = "HmacSHA256";

    HeartbeatNetwork {
        members = List.copyOf(members);
        keys = Map.copyOf(keys);
    }

    /** Creates a network without members, and with a new secret. */
    static HeartbeatNetwork create(String self) {
        byte[] secret = new byte[KEY_BYTES];
        new SecureRandom().nextBytes(secret);
        return new HeartbeatNetwork(self, ByteString.copyFrom(secret), List.of(), Map.of());
    }

    /** Returns a copy with other members, and without the keys of the removed ones. */
    HeartbeatNetwork withMembers(List<Peer> next) {
        Set<UUID> removed =
                members.stream().map(Peer::id).collect(Collectors.toCollection(HashSet::new));
        next.forEach(member -> removed.remove(member.id()));
        Map<UUID, ByteString> kept = new HashMap<>(keys);
        kept.keySet().removeAll(removed);
        return new HeartbeatNetwork(self, secret, next, kept);
    }

    HeartbeatNetwork withKey(UUID peer, ByteString key) {
        Map<UUID, ByteString> next = new HashMap<>(keys);
        next.put(peer, key);
        return new HeartbeatNetwork(self, secret, members, next);
    }

    /** Returns the other members. */
    List<Peer> peers() {
        return members.stream().filter(member -> !member.name().equals(self)).toList();
    }

    /** Returns this node's addresses, which are empty if it is not a member. */
    List<InetSocketAddress> ownAddresses() {
        return members.stream()
                .filter(member -> member.name().equals(self))
                .findFirst()
                .map(Peer::addresses)
                .orElse(List.of());
    }

    /** Returns the key of this node's heartbeats to a peer. */
    ByteString keyFor(Peer peer) {
        String label = "heartbeat " + peer.id() + " " + peer.name();
        return ByteString.copyFrom(mac(secret).doFinal(label.getBytes(StandardCharsets.UTF_8)));
    }

    static Mac mac(ByteString key) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(key.toByteArray(), ALGORITHM));
            return mac;
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("every JDK provides " + ALGORITHM, missing);
        }
    }

    /** Omits the secret and the keys. */
    @Override
    public String toString() {
        return self + " in " + members;
    }
}
