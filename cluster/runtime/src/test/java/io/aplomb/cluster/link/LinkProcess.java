package io.aplomb.cluster.link;

import io.aplomb.cluster.pki.ClusterIdentity;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Runs the links of a node in a separate process that can be killed. The arguments are the state
 * directory, the port, the keepalive interval and silence timeout in milliseconds, and then each
 * node's name, ID and addresses. It prints the events and exits at the end of its input.
 */
final class LinkProcess {
    private LinkProcess() {}

    public static void main(String[] args) throws Exception {
        ClusterIdentity identity = ClusterIdentity.load(Path.of(args[0])).orElseThrow();
        int port = Integer.parseInt(args[1]);
        LinkSettings settings =
                LinkSettings.defaults()
                        .withKeepalive(
                                Duration.ofMillis(Long.parseLong(args[2])),
                                Duration.ofMillis(Long.parseLong(args[3])));
        List<Peer> peers = new ArrayList<>();
        for (int i = 4; i < args.length; i += 3) {
            peers.add(peer(args[i], args[i + 1], args[i + 2], port));
        }
        LinkListener listener =
                new LinkListener() {
                    @Override
                    public void peerUp(String peer) {
                        System.out.println("up " + peer);
                    }

                    @Override
                    public void peerDown(String peer, DownCause cause, long silentNs) {
                        System.out.println("down " + peer + " " + cause);
                    }

                    @Override
                    public void message(String peer, byte[] bytes) {}
                };
        try (Links links = Links.start(identity, settings, listener)) {
            links.setPeers(peers);
            while (System.in.read() >= 0) {
                // until the input ends
            }
        }
    }

    static Peer peer(String name, String id, String addresses, int port) throws Exception {
        List<InetSocketAddress> all = new ArrayList<>();
        for (String address : addresses.split(",")) {
            all.add(new InetSocketAddress(InetAddress.getByName(address), port));
        }
        return new Peer(name, UUID.fromString(id), all);
    }
}
