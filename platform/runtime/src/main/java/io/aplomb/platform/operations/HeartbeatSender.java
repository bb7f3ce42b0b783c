package io.aplomb.platform.operations;

import io.aplomb.cluster.model.Element;
import io.aplomb.cluster.secret.SecretExpansion;
import io.aplomb.cluster.secret.SecretSource;
import io.aplomb.platform.alarm.AlarmPolicy;
import io.aplomb.platform.model.Alerts;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The sender of the requests to a platform's heartbeat URL. Not thread-safe. */
final class HeartbeatSender {
    private static final Logger LOG = LoggerFactory.getLogger(HeartbeatSender.class);

    /** The next round after this time is that of the full minute. */
    private static final long INTERVAL_MS = 60_000 - AlarmPolicy.ROUND_MS / 2;

    private static final int TIMEOUT_MS = 10_000;

    private long dueMs = Long.MIN_VALUE;

    /**
     * Begins a request, if there is a URL and a minute has passed since the last one. Does not
     * block.
     *
     * @param nowMs the monotonic time
     */
    void sendIfDue(Element cib, SecretSource source, long nowMs) {
        if (nowMs < dueMs) {
            return;
        }
        for (Element alert : cib.childOrEmpty("configuration").childOrEmpty("alerts").children()) {
            if (alert.id().equals(Alerts.HEARTBEAT_ID)) {
                dueMs = nowMs + INTERVAL_MS;
                String url = alert.childOrEmpty("recipient").attribute("value", "");
                Thread.ofVirtual()
                        .name("heartbeat-url")
                        .start(() -> send(url, new SecretExpansion(source)));
            }
        }
    }

    private static void send(String url, SecretExpansion secrets) {
        try {
            String expanded = secrets.expand(url);
            Optional<String> missing = secrets.failure();
            if (missing.isPresent()) {
                throw new IOException(missing.get());
            }
            request(URI.create(expanded));
        } catch (IOException | IllegalArgumentException failed) {
            LOG.warn("cannot request the heartbeat URL: {}", secrets.redact(failed.toString()));
        }
    }

    private static void request(URI url) throws IOException {
        if (!(url.toURL().openConnection() instanceof HttpURLConnection connection)) {
            throw new IOException("it is not an HTTP URL");
        }
        try {
            connection.setConnectTimeout(TIMEOUT_MS);
            connection.setReadTimeout(TIMEOUT_MS);
            connection.setRequestProperty("User-Agent", "Aplomb");
            int status = connection.getResponseCode();
            if (status / 100 != 2) {
                throw new IOException("the server returned status " + status);
            }
        } finally {
            connection.disconnect();
        }
    }
}
