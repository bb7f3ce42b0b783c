package io.aplomb.platform.drill.run;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.aplomb.platform.drill.Page;
import io.aplomb.platform.drill.Report;
import io.aplomb.platform.drill.ServiceCheck;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.SlowTest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the load that the measuring clients cause, and the outages that they report. */
class RequestLoadTest {
    private static final long MS = 1_000_000;

    private final AtomicInteger received = new AtomicInteger();
    private volatile int status = 200;

    /** Returns the number of requests in progress after each start, at a site of constant speed. */
    private static List<Integer> concurrency(long responseMs, long durationMs) {
        RequestLimit limit = new RequestLimit();
        Deque<Long> open = new ArrayDeque<>();
        List<Integer> counts = new ArrayList<>();
        for (long nowNs = 0; nowNs < durationMs * MS; nowNs += 50 * MS) {
            while (!open.isEmpty() && nowNs - open.getFirst() >= responseMs * MS) {
                limit.end(open.removeFirst(), nowNs);
            }
            if (limit.admits(nowNs)) {
                limit.begin(nowNs);
                open.add(nowNs);
                counts.add(open.size());
            }
        }
        return counts;
    }

    @Test
    void limit_fastSite_holdsNothingBack() {
        assertThat(concurrency(10, 10_000)).hasSize(200).containsOnly(1);
    }

    @ParameterizedTest
    @ValueSource(longs = {400, 2_000, 15_000})
    void limit_slowSite_getsOneRequestAtATime(long responseMs) {
        List<Integer> counts = concurrency(responseMs, 600_000);

        assertThat(counts.subList(RequestLimit.MAX_REQUESTS + 1, counts.size())).containsOnly(1);
    }

    @Test
    void limit_siteThatNeverAnswers_getsFourRequests() {
        assertThat(concurrency(600_000, 600_000)).containsExactly(1, 2, 3, 4);
    }

    @Test
    @SlowTest
    void outage_requestsHang_lastsUntilTheyAreAnswered() throws Exception {
        CompletableFuture<Void> recovery = new CompletableFuture<>();
        HttpServer server = serve(_ -> recovery.join());
        try (RequestLoad load = load(server)) {
            awaitRequests(1);
            long startNs = System.nanoTime();
            awaitRequests(3);
            assertThat(load.isServed()).isFalse();
            assertThat(received).hasValue(3);
            long hangMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
            recovery.complete(null);
            Polling.await("the recovery", load::isServed, received::toString);

            assertThat(hangMs).isGreaterThan(2 * RequestLoad.SLOW_MS);
            assertThat(load.finish().outageMs()).isGreaterThanOrEqualTo(hangMs);
        } finally {
            recovery.complete(null);
            server.stop(0);
        }
    }

    @Test
    void outage_oneRequestIsLost_endsWhenOthersAreAnswered() throws Exception {
        CompletableFuture<Void> end = new CompletableFuture<>();
        HttpServer server =
                serve(number -> {
                    if (number == 1) {
                        end.join();
                    }
                });
        try (RequestLoad load = load(server)) {
            awaitRequests(10);
            long servedSinceNs = System.nanoTime();
            awaitRequests(30);
            long servedMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - servedSinceNs);
            end.complete(null);
            Report.Requests measured = load.finish();

            assertThat(measured.failed()).isZero();
            assertThat(measured.sent()).isEqualTo(received.get());
            assertThat(measured.outageMs())
                    .isBetween(RequestLoad.SLOW_MS, measured.longestMs() - servedMs);
        } finally {
            end.complete(null);
            server.stop(0);
        }
    }

    @Test
    @SlowTest
    void steadyClients_waitForNoRequest_andCountALateResponseAsAFailure() throws Exception {
        CompletableFuture<Boolean> end = new CompletableFuture<>();
        HttpServer server = serve(_ -> end.join());
        try (RequestLoad load = new RequestLoad(pages(server), true)) {
            awaitRequests(20);
            boolean wasStable = load.isStable();
            end.complete(true);

            assertThat(wasStable).isFalse();
            assertThat(load.finish().failed()).isZero();
            assertThat(load.failures().getFirst().lengthMs()).isGreaterThan(ServiceCheck.ANSWER_MS);
        } finally {
            end.complete(true);
            server.stop(0);
        }
    }

    @ParameterizedTest
    @CsvSource({"507, true, true", "507, false, false", "500, true, false"})
    void refusal_isExpectedOnlyForLackOfSpace_andRemainsAFailure(
            int answer, boolean lacksSpace, boolean isExpected) throws Exception {
        status = answer;
        HttpServer server = serve(_ -> {});
        try (RequestLoad load = new RequestLoad(List.of())) {
            if (lacksSpace) {
                load.expectNoSpace();
            }
            load.redirect(pages(server));
            awaitRequests(10);

            assertThat(load.finish().failed()).isEqualTo(received.get());
            assertThat(load.failures()).isNotEmpty();
            assertThat(load.unexpectedFailures().isEmpty()).isEqualTo(isExpected);
        } finally {
            server.stop(0);
        }
    }

    private void awaitRequests(int count) throws Exception {
        Polling.await(count + " requests", () -> received.get() >= count, received::toString);
    }

    /** Starts a server that does some work, given the request's number, before each response. */
    private HttpServer serve(IntConsumer work) throws IOException {
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(Thread::startVirtualThread);
        server.createContext(
                "/",
                exchange -> {
                    work.accept(received.incrementAndGet());
                    exchange.sendResponseHeaders(status, -1);
                    exchange.close();
                });
        server.start();
        return server;
    }

    private static RequestLoad load(HttpServer server) {
        return new RequestLoad(pages(server));
    }

    private static List<Page> pages(HttpServer server) {
        URI url = URI.create("http://127.0.0.1:%d/".formatted(server.getAddress().getPort()));
        return List.of(new Page(url, "site.example", List.of()));
    }
}
