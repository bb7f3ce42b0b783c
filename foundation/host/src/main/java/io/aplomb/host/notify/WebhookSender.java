package io.aplomb.cluster.notify;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.aplomb.cluster.alert.EventFields;
import io.aplomb.cluster.alert.AlertMessage;
import io.aplomb.cluster.alert.AlertRecord;
import io.aplomb.cluster.alert.Recipient;
import io.aplomb.cluster.model.AlertTransports;
import io.aplomb.host.json.SimpleJsonWriter;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import javax.net.ssl.SSLContext;

/**
 * Alert channel {@code aplomb:webhook}. The recipient is a URL to which a JSON object is posted.
 */
final class WebhookAlertChannel implements AlertChannel, AutoCloseable {
    private static final int RETRIES = 3;
    private static final String HMAC = "HmacSHA256";
    private static final int REQUEST_TIMEOUT = 408;
    private static final int TOO_MANY = 429;

    private final HttpClient client = builder().build();

    private static HttpClient.Builder builder() {
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NEVER);
    }

    @Override
    public int retries() {
        return RETRIES;
    }

    @Override
    public void deliver(Recipient recipient, AlertMessage message, AlertSender sender)
            throws UndeliveredException, InterruptedException {
        Optional<SSLContext> trust = TrustFile.of(recipient);
        if (trust.isEmpty()) {
            deliver(recipient, message, sender, client);
            return;
        }
        try (HttpClient own = builder().sslContext(trust.get()).build()) {
            deliver(recipient, message, sender, own);
        }
    }

    private static void deliver(
            Recipient recipient, AlertMessage message, AlertSender sender, HttpClient client)
            throws UndeliveredException, InterruptedException {
        byte[] body = body(recipient, message, sender).getBytes(UTF_8);
        HttpResponse<Void> response;
        try {
            response =
                    client.send(
                            request(recipient, message, sender, body),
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
            Recipient recipient, AlertMessage message, AlertSender sender, byte[] body)
            throws UndeliveredException {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(recipient.value()))
                        .timeout(Duration.ofMillis(recipient.timeoutMs()))
                        .header("Content-Type", "application/json")
                        .header("User-Agent", "Aplomb")
                        .header("X-Aplomb-Delivery", sender.deliveryId(message));
        recipient
                .options()
                .forEach(
                        (name, value) -> {
                            if (name.startsWith(AlertTransports.HEADER)) {
                                request.header(
                                        name.substring(AlertTransports.HEADER.length()), value);
                            }
                        });
        Optional<String> token = RecipientOptions.secret(recipient, "token-file");
        token.ifPresent(each -> request.header("Authorization", "Bearer " + each));
        Optional<String> secret = RecipientOptions.secret(recipient, "secret-file");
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

    private static String body(Recipient recipient, AlertMessage message, AlertSender sender) {
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("cluster", sender.cluster());
        body.put("cluster_id", sender.clusterId());
        body.put("status", message.status().label());
        body.put("incident", message.incident());
        body.put("subject", sender.subject(recipient, message));
        body.put("text", sender.text(recipient, message));
        body.put("told_by", sender.node());
        List<Object> events = new ArrayList<>();
        for (AlertRecord alert : message.records()) {
            Map<String, Object> event = new LinkedHashMap<>();
            event.put("number", alert.number());
            event.put("at", Instant.ofEpochMilli(alert.atMs()).toString());
            event.putAll(EventFields.of(alert.event()));
            events.add(event);
        }
        body.put("events", events);
        StringBuilder json = new StringBuilder();
        SimpleJsonWriter.write(json, body);
        return json.toString();
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
