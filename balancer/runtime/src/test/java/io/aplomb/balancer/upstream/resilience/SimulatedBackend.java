package io.aplomb.balancer.upstream.resilience;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.upstream.resilience.PeerComparison.Attempt;
import io.aplomb.balancer.upstream.resilience.PeerComparison.Result;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.function.BiFunction;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A round-robin backend and its clients on a virtual clock. It fails if no server is in rotation.
 */
final class SimulatedBackend {
    static final int ANY_SERVER = -1;

    final Random random;
    final List<Long> ejectionsMs = new ArrayList<>();
    final List<Long> returnsMs = new ArrayList<>();
    long nowMs;

    /** The start of the last request that got an error, or no response within 3 s. */
    long lastFailedMs;

    private final PeerComparison<Integer> comparison = new PeerComparison<>();
    private final RequestClassifier classifier = new RequestClassifier();
    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::atMs));
    private BiFunction<Integer, Request, Reply> servers = (_, _) -> reply(true);
    private List<Integer> active = List.of();
    private List<Integer> backups = List.of();
    private int turn;

    record Request(int page, boolean safe, int server, boolean provokes, int client) {
        Request(int page, boolean safe, int server, boolean provokes) {
            this(page, safe, server, provokes, 1);
        }
    }

    record Reply(boolean good, long delayMs) {}

    private record Event(long atMs, Runnable action) {}

    SimulatedBackend(long seed) {
        random = new Random(seed);
        available(List.of(0, 1), List.of());
        every(1_000, () -> comparison.restore(nowMs));
    }

    void available(List<Integer> activeServers, List<Integer> backupServers) {
        active = activeServers;
        backups = backupServers;
        comparison.available(active, backups, nowMs);
    }

    Reply reply(boolean good) {
        return new Reply(good, random.nextLong(1, 100));
    }

    void every(long periodMs, Runnable action) {
        repeat(random.nextLong(periodMs), periodMs, action);
    }

    void runHealthy(long durationMs) {
        run(durationMs, (_, _) -> reply(true));
    }

    void run(long durationMs, BiFunction<Integer, Request, Reply> behavior) {
        servers = behavior;
        long endMs = nowMs + durationMs;
        while (events.element().atMs() <= endMs) {
            Event event = events.remove();
            nowMs = event.atMs();
            int before = serving(active).size();
            event.action().run();
            int after = serving(active).size();
            if (after != before) {
                (after < before ? ejectionsMs : returnsMs).add(nowMs);
            }
            if (after == 0) {
                assertThat(serving(backups)).as("servers at %d ms", nowMs).isNotEmpty();
            }
        }
        nowMs = endMs;
    }

    void send(Request request) {
        boolean repeatable = request.safe() && request.server() == ANY_SERVER;
        Integer trial = repeatable ? comparison.takeTrial(nowMs) : null;
        int server = trial == null ? choose(request) : trial;
        long startedMs = nowMs;
        attempt(
                server,
                request,
                trial,
                (first, _) -> {
                    List<Integer> peers =
                            repeatable && first == Result.ERROR
                                    ? comparison.substitutes(server, nowMs)
                                    : List.of();
                    if (first == Result.SUCCESS || (trial == null && peers.isEmpty())) {
                        end(first, startedMs);
                        return;
                    }
                    attempt(
                            peers.isEmpty() ? choose(request) : peers.getFirst(),
                            request,
                            null,
                            (second, durationMs) -> {
                                comparison.repeated(server, first, second, durationMs, nowMs);
                                end(second, startedMs);
                            });
                });
    }

    private void end(Result result, long startedMs) {
        if (result != Result.SUCCESS || nowMs - startedMs >= 3_000) {
            lastFailedMs = Math.max(lastFailedMs, startedMs);
        }
    }

    private void attempt(
            int server, Request request, @Nullable Integer trial, ObjLongConsumer<Result> then) {
        long startedMs = nowMs;
        Reply reply = servers.apply(server, request);
        long waitMs =
                Math.min(
                        reply.delayMs(),
                        trial == null ? PeerComparison.HANG_MS : PeerComparison.SLOW_MS);
        Result answer = reply.good() ? Result.SUCCESS : Result.ERROR;
        Result result = waitMs < reply.delayMs() ? Result.HANG : answer;
        after(
                waitMs,
                () -> {
                    record(server, request, startedMs, result);
                    then.accept(result, waitMs);
                });
        if (result == Result.HANG && reply.good() && trial == null) {
            after(reply.delayMs(), () -> record(server, request, startedMs, Result.SUCCESS));
        }
    }

    private void record(int server, Request request, long startedMs, Result result) {
        boolean repeatable = request.safe() && request.server() == ANY_SERVER;
        var classified =
                new RequestClassifier.Request(request.page(), request.client(), repeatable);
        if (result == Result.SUCCESS) {
            classifier.succeeded(classified, nowMs - startedMs, nowMs);
        } else {
            classifier.failed(classified, result, nowMs);
        }
        comparison.record(
                new Attempt<>(
                        server,
                        classified,
                        classifier.page(classified),
                        request.server() == server,
                        startedMs),
                result,
                nowMs);
    }

    private int choose(Request request) {
        List<Integer> rotation = serving(serving(active).isEmpty() ? backups : active);
        return rotation.contains(request.server())
                ? request.server()
                : rotation.get(turn++ % rotation.size());
    }

    private List<Integer> serving(List<Integer> candidates) {
        return candidates.stream().filter(server -> comparison.ejection(server) == null).toList();
    }

    private void repeat(long delayMs, long periodMs, Runnable action) {
        after(
                delayMs,
                () -> {
                    action.run();
                    repeat(periodMs, periodMs, action);
                });
    }

    private void after(long delayMs, Runnable action) {
        events.add(new Event(nowMs + delayMs, action));
    }
}
