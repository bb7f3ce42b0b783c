package io.aplomb.host.notify;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.aplomb.api.notify.AlertTransports;
import io.aplomb.api.notify.Notification;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** Posts notifications to a URL as JSON objects. Thread-safe. */
final class WebhookSender implements AutoCloseable {
    private static final String HMAC = "HmacSHA256";
    private static final int REQUEST_TIMEOUT = 408;
    private static final int TOO_MANY = 429;

    /** Null until the first delivery, because it has a thread and takes time to create. */
    private @Nullable HttpClient client;

    private boolean closed;

    private static HttpClient.Builder builder() {
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NEVER);
    }

    void send(Destination destination, Notification notification)
            throws UndeliveredException, InterruptedException {
        Optional<SSLContext> trust = TrustFile.of(destination);
        if (trust.isEmpty()) {
            send(destination, notification, client());
            return;
        }
        try (HttpClient own = builder().sslContext(trust.get()).build()) {
            send(destination, notification, own);
        }
    }

    private synchronized HttpClient client() throws UndeliveredException {
        if (closed) {
            throw new UndeliveredException("the process is shutting down", false);
        }
        if (client == null) {
            client = builder().build();
        }
        return client;
    }

    private static void send(Destination destination, Notification notification, HttpClient client)
            throws UndeliveredException, InterruptedException {
        byte[] body = body(notification).getBytes(UTF_8);
        HttpResponse<Void> response;
        try {
            response =
                    client.send(
                            request(destination, notification, body),
                            HttpResponse.BodyHandlers.discarding());
        } catch (IllegalArgumentException unusable) {
            throw new UndeliveredException(String.valueOf(unusable.getMessage()), true);
        } catch (IOException failure) {
            String reason = failure.getMessage();
            throw new UndeliveredException(
                    reason == null ? failure.getClass().getSimpleName() : reason, false);
        }
        int status = response.statusCode();
        if (status / 100 != 2) {
            boolean permanent =
                    status / 100 != 5 && status != REQUEST_TIMEOUT && status != TOO_MANY;
            throw new UndeliveredException("the server returned status " + status, permanent);
        }
    }

    private static HttpRequest request(
            Destination destination, Notification notification, byte[] body)
            throws UndeliveredException {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(destination.address()))
                        .timeout(Duration.ofMillis(destination.timeoutMs()))
                        .header("Content-Type", "application/json")
                        .header("User-Agent", "Aplomb")
                        .header("X-Aplomb-Delivery", notification.deliveryId());
        destination
                .options()
                .forEach(
                        (name, value) -> {
                            if (name.startsWith(AlertTransports.HEADER)) {
                                request.header(
                                        name.substring(AlertTransports.HEADER.length()), value);
                            }
                        });
        Optional<String> token = destination.secret("token-file");
        token.ifPresent(each -> request.header("Authorization", "Bearer " + each));
        Optional<String> secret = destination.secret("secret-file");
        secret.ifPresent(
                each -> request.header("X-Aplomb-Signature", "sha256=" + signature(each, body)));
        return request.POST(HttpRequest.BodyPublishers.ofByteArray(body)).build();
    }

    /**
     * Returns the HMAC (RFC 2104) with which the receiver verifies the origin and integrity of the
     * body.
     */
    static String signature(String secret, byte[] body) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(new SecretKeySpec(secret.getBytes(UTF_8), HMAC));
            return HexFormat.of().formatHex(mac.doFinal(body));
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private static String body(Notification notification) {
        JsonObject body = new JsonObject();
        body.addProperty("cluster", notification.origin().system());
        body.addProperty("cluster_id", notification.origin().systemId());
        body.addProperty("status", notification.status().label());
        body.addProperty("incident", notification.incident());
        body.addProperty("subject", notification.subject());
        body.addProperty("text", notification.text());
        body.addProperty("told_by", notification.origin().node());
        JsonArray events = new JsonArray();
        for (Notification.Entry entry : notification.entries()) {
            JsonObject event = new JsonObject();
            event.addProperty("number", entry.number());
            event.addProperty("at", Instant.ofEpochMilli(entry.atMs()).toString());
            entry.fields().forEach(event::addProperty);
            events.add(event);
        }
        body.add("events", events);
        return body.toString();
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (client != null) {
            client.shutdownNow();
        }
    }
}
