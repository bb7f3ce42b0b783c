package io.aplomb.storage.gluster;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Leads the clients of a restarted brick away from its former port. Not thread-safe.
 *
 * <p>The glusterd of GlusterFS 11 goes on naming the port of a killed brick until the brick starts
 * again, on another port. A client that has been given the former one retries it for as long as its
 * connections are refused. It asks glusterd again only after it has lost an established connection.
 * See https://github.com/gluster/glusterfs/issues/4274.
 */
public final class FormerPorts {
    private static final Logger LOG = LoggerFactory.getLogger(FormerPorts.class);

    /** A client tries every 3 s. The port is closed when none has come for this long. */
    private static final Duration QUIET = Duration.ofSeconds(30);

    /** Keeps other programs' connections from holding the port open. */
    private static final int MAX_CONNECTIONS = 1_000;

    private static final int GREETING_MS = 1_000;

    private int known;

    /**
     * Takes the port that the brick has now. Call it once a second.
     *
     * @param port 0 if it has none
     */
    public void observe(int port) {
        if (port == 0 || port == known) {
            return;
        }
        int former = known;
        known = port;
        if (former != 0) {
            Thread.ofVirtual().name("former-port-" + former).start(() -> turnAway(former));
        }
    }

    private static void turnAway(int port) {
        try (ServerSocket listener = new ServerSocket(port)) {
            listener.setSoTimeout((int) QUIET.toMillis());
            for (int count = 0; count < MAX_CONNECTIONS; count++) {
                reset(listener.accept());
            }
        } catch (IOException ended) {
            LOG.debug("the former port {} of a brick is closed: {}", port, ended.getMessage());
        }
    }

    /**
     * Waits for the first byte, so that the client does not see a refusal. An orderly end would
     * leave an error in OpenSSL's queue, for which the client closes another connection.
     */
    private static void reset(Socket client) {
        try (client) {
            client.setSoLinger(true, 0);
            client.setSoTimeout(GREETING_MS);
            var _ = client.getInputStream().read();
        } catch (IOException gone) {
            LOG.debug("a client of a brick's former port has left: {}", gone.getMessage());
        }
    }
}
