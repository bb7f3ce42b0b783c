package io.aplomb.progres.load;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * One student's simulated browser, which keeps cookies and retries failed requests. Not
 * thread-safe.
 */
final class Browser {

    /** How long a user waits before retrying. */
    static final Duration TIMEOUT = Duration.ofSeconds(2);

    private static final long PAUSE_MS = 100;

    /** The student gives up after this long. */
    private static final long GIVE_UP_MS = 120_000;

    private static final int SERVER_ERRORS = 500;

    private final HttpClient client;
    private final URI site;
    private final int student;
    private final RequestStatistics statistics;
    private final Map<String, String> cookies = new LinkedHashMap<>();

    Browser(HttpClient client, URI site, int student, RequestStatistics statistics) {
        this.client = client;
        this.site = site;
        this.student = student;
        this.statistics = statistics;
    }

    /** Signals that the service did not recover, or sent an unexpected response. */
    static final class UnexpectedResponseException extends Exception {
        private static final long serialVersionUID = 1L;

        UnexpectedResponseException(String message) {
            super(message);
        }
    }

    HttpResponse<String> open(String path)
            throws InterruptedException, UnexpectedResponseException {
        return sendWithRetries(request(path).GET());
    }

    HttpResponse<String> send(String path, String type, byte[] body)
            throws InterruptedException, UnexpectedResponseException {
        return sendWithRetries(
                request(path).header("Content-Type", type).POST(BodyPublishers.ofByteArray(body)));
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(site.resolve(path)).timeout(TIMEOUT);
    }

    /** Retries until the response is not a server error. */
    private HttpResponse<String> sendWithRetries(HttpRequest.Builder request)
            throws InterruptedException, UnexpectedResponseException {
        long endNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(GIVE_UP_MS);
        String last = "";
        while (System.nanoTime() - endNs < 0) {
            statistics.requested(student);
            try {
                HttpResponse<String> response =
                        client.send(withCookies(request), BodyHandlers.ofString());
                keepCookies(response);
                if (response.statusCode() < SERVER_ERRORS) {
                    statistics.answered(student);
                    return response;
                }
                last = "status " + response.statusCode();
            } catch (IOException failure) {
                last = String.valueOf(failure);
            }
            statistics.failed(student);
            TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
        }
        throw new UnexpectedResponseException(
                "no good answer for " + GIVE_UP_MS + " ms; the last was: " + last);
    }

    private HttpRequest withCookies(HttpRequest.Builder request) {
        HttpRequest.Builder copy = request.copy();
        if (!cookies.isEmpty()) {
            copy.header(
                    "Cookie",
                    cookies.entrySet().stream()
                            .map(cookie -> cookie.getKey() + "=" + cookie.getValue())
                            .collect(Collectors.joining("; ")));
        }
        return copy.build();
    }

    private void keepCookies(HttpResponse<String> response) {
        for (String cookie : response.headers().allValues("Set-Cookie")) {
            String pair = cookie.split(";", 2)[0];
            int equal = pair.indexOf('=');
            if (equal > 0) {
                cookies.put(pair.substring(0, equal), pair.substring(equal + 1));
            }
        }
    }
}
