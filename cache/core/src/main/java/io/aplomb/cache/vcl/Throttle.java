package io.aplomb.cache.vcl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.LinkedHashMap;
import java.util.function.Function;

/** The token buckets of the module {@code vsthrottle}. Thread-safe. */
final class Throttle {
    /** Bounds the memory that clients can occupy. The least recently used bucket is dropped. */
    private static final int MAX_BUCKETS = 100_000;

    /** Longer keys are replaced by their digest. */
    private static final int MAX_KEY_CHARS = 64;

    private static final String BUCKET =
            "(STRING key, INT limit, DURATION period, DURATION block=0)";

    static final Library LIBRARY =
            new Library()
                    .function("BOOL is_denied" + BUCKET, (task, a) -> apply(task, a, Bucket::take))
                    .function(
                            "VOID return_token" + BUCKET,
                            (task, a) ->
                                    apply(
                                            task,
                                            a,
                                            bucket ->
                                                    bucket.tokens =
                                                            Math.min(
                                                                    (double) bucket.key.limit(),
                                                                    bucket.tokens + 1)))
                    .function(
                            "INT remaining" + BUCKET,
                            (task, a) -> apply(task, a, bucket -> (long) bucket.tokens))
                    .function(
                            "DURATION blocked" + BUCKET,
                            (task, a) ->
                                    apply(
                                            task,
                                            a,
                                            bucket ->
                                                    Math.max(
                                                            0, bucket.blockedUntil - bucket.time)));

    /** Times are in seconds. */
    private record Key(String name, long limit, double period, double block) {}

    private final LinkedHashMap<Key, Bucket> buckets = new LinkedHashMap<>(16, 0.75f, true);

    private static Object apply(Task task, Arguments a, Function<Bucket, Object> operation) {
        String name =
                a.text(0).length() > MAX_KEY_CHARS
                        ? new String(Strings.sha256(a.text(0)), ISO_8859_1)
                        : a.text(0);
        return task.program.throttle.apply(
                new Key(name, a.integer(1), a.real(2), a.real(3)), task.nowMs / 1000.0, operation);
    }

    private synchronized Object apply(Key key, double now, Function<Bucket, Object> operation) {
        Bucket bucket = buckets.computeIfAbsent(key, _ -> new Bucket(key, now));
        if (buckets.size() > MAX_BUCKETS) {
            buckets.pollFirstEntry();
        }
        if (now > bucket.time) {
            bucket.tokens =
                    Math.min(
                            (double) key.limit(),
                            bucket.tokens + (now - bucket.time) * key.limit() / key.period());
            bucket.time = now;
        }
        return operation.apply(bucket);
    }

    private static final class Bucket {
        final Key key;
        double tokens;
        double time;
        double blockedUntil;

        Bucket(Key key, double now) {
            this.key = key;
            tokens = (double) key.limit();
            time = now;
        }

        /** Takes a token, and returns whether the request is denied. */
        boolean take() {
            if (time < blockedUntil) {
                return true;
            }
            if (tokens >= 1) {
                tokens--;
                return false;
            }
            blockedUntil = time + key.block();
            return true;
        }
    }
}
