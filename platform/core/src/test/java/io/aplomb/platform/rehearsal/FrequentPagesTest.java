package io.aplomb.platform.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FrequentPagesTest {
    private final List<String> log = new ArrayList<>();

    private void log(int count, String backend, String request, int status) {
        log.addAll(
                Collections.nCopies(
                        count,
                        "%s/n1 192.0.2.1 \"%s\" %d 120 3 ms".formatted(backend, request, status)));
    }

    @Test
    void requestsForOneKindOfPage_countTogether_andTheMostFrequentStandsForThem() {
        log(3, "web", "GET /about HTTP/1.1", 200);
        log(1, "web", "GET /issues/1 HTTP/1.1", 200);
        log(2, "web", "GET https://shop.example.org/issues/2 HTTP/2.0", 304);
        log(1, "web", "GET /issues/3 HTTP/1.1", 200);
        log(1, "web", "GET /index.php?title=A HTTP/1.1", 200);
        log(1, "web", "GET /index.php?title=B HTTP/1.1", 200);
        log(1, "web", "GET /index.php?search=a HTTP/1.1", 200);

        assertThat(FrequentPages.of("web", log))
                .containsExactly(
                        "/issues/2", "/about", "/index.php?title=A", "/index.php?search=a");
    }

    @Test
    void otherRequests_areLeftOut() {
        log(1, "web", "POST /login HTTP/1.1", 200);
        log(1, "web", "GET /wp-admin HTTP/1.1", 404);
        log(1, "web", "GET /logout HTTP/1.1", 302);
        log(1, "web", "GET /app-1a2b.JS?v=1 HTTP/1.1", 200);
        log(1, "web", "GET /a|b HTTP/1.1", 200);
        log(1, "web", "GET /a#22 HTTP/1.1", 200);
        log(1, "web.static", "GET /static/terms HTTP/1.1", 200);
        log(1, "blog", "GET /blog/ HTTP/1.1", 200);

        assertThat(FrequentPages.of("web", log)).isEmpty();
    }

    @Test
    void manyPages_areLimited() {
        IntStream.rangeClosed(1, 30).forEach(n -> log(n, "web", "GET /p" + n + " HTTP/1.1", 200));

        assertThat(FrequentPages.of("web", log)).hasSize(20).startsWith("/p30").endsWith("/p11");
    }
}
