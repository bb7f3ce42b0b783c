package io.aplomb.storage.restic;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.aplomb.base.hash.Digest;
import io.aplomb.storage.backup.Location;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The renaming of a file in a repository on S3, for which restic has no command. Thread-safe.
 *
 * <p>Source: Amazon S3 API Reference, "CopyObject", "DeleteObject" and "Authenticating Requests
 * (AWS Signature Version 4)".
 *
 * @param bucket its URL has no character that needs escaping
 */
record S3Objects(Location.S3 bucket, String accessKey, String secretKey) {
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final String DEFAULT_REGION = "us-east-1";
    private static final Pattern REGION = Pattern.compile("<Region>([\\w-]+)</Region>");
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

    /** Copies an object, and then deletes it. The names are relative to the repository. */
    void rename(String from, String to) throws IOException, InterruptedException {
        try (HttpClient client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            send(client, "PUT", uri(to), Map.of("x-amz-copy-source", pathStyle(from).getPath()));
            send(client, "DELETE", uri(from), Map.of());
        }
    }

    /** Returns the address of an object. */
    URI uri(String name) {
        return bucket.lookup().equals(Optional.of(Location.BucketLookup.DNS))
                ? URI.create(
                        pathStyle(name).toString().replaceFirst("://([^/]+)/([^/]+)/", "://$2.$1/"))
                : pathStyle(name);
    }

    private URI pathStyle(String name) {
        return URI.create(
                        (bucket.url() + "/" + name)
                                .replaceFirst("^(http://[^/]+):80/|^(https://[^/]+):443/", "$1$2/"))
                .normalize();
    }

    /**
     * Sends a signed request, and repeats it for another region if necessary. A server in another
     * region names it when it refuses the request.
     */
    private void send(HttpClient client, String method, URI uri, Map<String, String> headers)
            throws IOException, InterruptedException {
        HttpResponse<String> response =
                client.send(
                        signed(method, uri, headers, bucket.region().orElse(DEFAULT_REGION)),
                        HttpResponse.BodyHandlers.ofString());
        Optional<String> named =
                REGION.matcher(response.body()).results().map(each -> each.group(1)).findFirst();
        Optional<String> region =
                response.headers().firstValue("x-amz-bucket-region").or(() -> named);
        if (response.statusCode() / 100 != 2 && region.isPresent()) {
            URI regional =
                    URI.create(
                            uri.toString()
                                    .replace(
                                            "://s3.amazonaws.com/",
                                            "://s3.%s.amazonaws.com/".formatted(region.get())));
            response =
                    client.send(
                            signed(method, regional, headers, region.get()),
                            HttpResponse.BodyHandlers.ofString());
        }
        // A copy can fail after the status 200 has been sent.
        if (response.statusCode() / 100 != 2 || response.body().contains("<Error>")) {
            throw new IOException(
                    "%s %s has failed with status %d"
                            .formatted(method, uri, response.statusCode()));
        }
    }

    private HttpRequest signed(String method, URI uri, Map<String, String> extra, String region)
            throws IOException {
        try {
            String time = TIME.format(Instant.now());
            Map<String, String> headers = new TreeMap<>(extra);
            headers.put("x-amz-date", time);
            headers.put("x-amz-content-sha256", Digest.SHA_256.hex(""));
            HttpRequest.Builder request =
                    HttpRequest.newBuilder(uri)
                            .timeout(LIMIT)
                            .method(method, HttpRequest.BodyPublishers.noBody());
            headers.forEach(request::header);
            headers.put("host", uri.getAuthority());
            StringBuilder lines = new StringBuilder();
            headers.forEach((name, value) -> lines.append(name + ":" + value + "\n"));
            String names = String.join(";", headers.keySet());
            String canonical =
                    String.join(
                            "\n", method, uri.getPath(), "", lines, names, Digest.SHA_256.hex(""));
            List<String> scope = List.of(time.substring(0, 8), region, "s3", "aws4_request");
            byte[] key = ("AWS4" + secretKey).getBytes(UTF_8);
            for (String part : scope) {
                key = hmac(key, part);
            }
            String path = String.join("/", scope);
            byte[] signature =
                    hmac(
                            key,
                            String.join(
                                    "\n",
                                    "AWS4-HMAC-SHA256",
                                    time,
                                    path,
                                    Digest.SHA_256.hex(canonical)));
            return request.header(
                            "Authorization",
                            "AWS4-HMAC-SHA256 Credential=%s/%s, SignedHeaders=%s, Signature=%s"
                                    .formatted(
                                            accessKey,
                                            path,
                                            names,
                                            HexFormat.of().formatHex(signature)))
                    .build();
        } catch (GeneralSecurityException missing) {
            throw new IOException("cannot sign a request: " + missing.getMessage(), missing);
        }
    }

    private static byte[] hmac(byte[] key, String text) throws GeneralSecurityException {
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(key, "HmacSHA256"));
        return mac.doFinal(text.getBytes(UTF_8));
    }

    @Override
    public String toString() {
        return "S3Objects[" + bucket.url() + "]";
    }
}
