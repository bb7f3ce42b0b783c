package io.aplomb.progres.load;

import io.aplomb.progres.load.Browser.UnexpectedResponseException;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One student's path through the application, from the home page to the registration status. */
final class Student {

    private static final Pattern KEY =
            Pattern.compile("name=\"request\" value=\"([0-9a-f-]{36})\"");
    private static final Pattern STATUS_LOCATION = Pattern.compile("/status\\?number=([0-9]+)$");
    private static final Pattern NUMBER = Pattern.compile("<dd id=\"number\">([0-9]+)</dd>");
    private static final String BOUNDARY = "----aplomb-progres-load";
    private static final long READING_MS = 500;

    private final Browser browser;
    private final String email;
    private final String degree;
    private final RequestStatistics statistics;

    Student(Browser browser, String email, String degree, RequestStatistics statistics) {
        this.browser = browser;
        this.email = email;
        this.degree = degree;
        this.statistics = statistics;
    }

    /**
     * Registers the student.
     *
     * @throws UnexpectedResponseException if the service does not recover, or sends an unexpected
     *     response
     */
    Acknowledged register() throws InterruptedException, UnexpectedResponseException {
        expect(browser.open("/"), 200);
        pauseToRead();
        String form = "/register/" + degree;
        Matcher key = KEY.matcher(expect(browser.open(form), 200).body());
        if (!key.find()) {
            throw new UnexpectedResponseException("the form has no request key");
        }
        pauseToRead();
        HttpResponse<String> submitted =
                expect(
                        browser.send(
                                form,
                                "multipart/form-data; boundary=" + BOUNDARY,
                                filledIn(key.group(1))),
                        303);
        Matcher location =
                STATUS_LOCATION.matcher(submitted.headers().firstValue("Location").orElse(""));
        if (!location.find()) {
            throw new UnexpectedResponseException("the answer to a registration has no number");
        }
        statistics.registered();
        return new Acknowledged(email, Long.parseLong(location.group(1)));
    }

    /** Opens the status page, logging in with number and e-mail address if the session was lost. */
    void viewStatus(Acknowledged own) throws InterruptedException, UnexpectedResponseException {
        String page = expect(browser.open("/status"), 200).body();
        if (!NUMBER.matcher(page).find()) {
            statistics.lostSession();
            String form =
                    "number=%d&email=%s"
                            .formatted(
                                    own.number(), URLEncoder.encode(email, StandardCharsets.UTF_8));
            expect(
                    browser.send(
                            "/status",
                            "application/x-www-form-urlencoded",
                            form.getBytes(StandardCharsets.UTF_8)),
                    303);
        }
    }

    private static void pauseToRead() throws InterruptedException {
        TimeUnit.MILLISECONDS.sleep(READING_MS);
    }

    private HttpResponse<String> expect(HttpResponse<String> response, int status)
            throws UnexpectedResponseException {
        if (response.statusCode() != status) {
            throw new UnexpectedResponseException(
                    "%s answers %d where %d was expected"
                            .formatted(response.uri(), response.statusCode(), status));
        }
        return response;
    }

    private byte[] filledIn(String key) {
        StringBuilder body = new StringBuilder();
        field(body, "request", key);
        field(body, "familyName", "Benali");
        field(body, "givenName", "Yasmine");
        field(body, "email", email);
        field(body, "subject", "Informatique");
        body.append("--").append(BOUNDARY).append("\r\n");
        body.append(
                "Content-Disposition: form-data; name=\"document\"; filename=\"relevé.txt\"\r\n");
        body.append("Content-Type: text/plain\r\n\r\nAlgorithmique 16/20, Réseaux 15/20\r\n");
        // Equal documents would share one file on the volume.
        body.append(email).append("\r\n");
        body.append("--").append(BOUNDARY).append("--\r\n");
        return body.toString().getBytes(StandardCharsets.UTF_8);
    }

    private static void field(StringBuilder body, String name, String value) {
        body.append(
                "--%s\r\nContent-Disposition: form-data; name=\"%s\"\r\n\r\n%s\r\n"
                        .formatted(BOUNDARY, name, value));
    }
}
