package io.aplomb.daemon.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.aplomb.api.cache.CacheInvalidation;
import io.aplomb.api.cache.HotObject;
import io.aplomb.api.cache.SoftPurge;
import io.aplomb.host.rpc.Call;
import io.aplomb.host.rpc.Json;
import io.aplomb.host.rpc.Operations;
import io.aplomb.testkit.Polling;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the balancers a and b and the witness w, whose daemons call each other directly. */
class CacheReplicationTest {
    @TempDir Path directory;
    private final Map<String, CacheReplication> running = new ConcurrentHashMap<>();
    private final FakeReplica a = new FakeReplica();
    private final FakeReplica b = new FakeReplica();

    @AfterEach
    void stopAll() {
        List.copyOf(running.keySet()).forEach(this::stop);
    }

    @Test
    void invalidations_ofBothBalancers_areAppliedOnTheOtherInOrder() throws Exception {
        start("a", a);
        start("b", b);

        a.requested.addAll(List.of(purge("1"), purge("2")));
        b.requested.add(purge("3"));

        awaitApplied(b, purge("1"), purge("2"));
        awaitApplied(a, purge("3"));
    }

    @Test
    void balancerThatWasAway_originIsGone_getsItsInvalidationsFromARestartedWitness()
            throws Exception {
        start("a", a);
        start("w", null);
        a.requested.add(purge("1"));
        awaitLogged("w", "1");
        stop("a");
        stop("w");

        start("w", null);
        start("b", b);

        awaitApplied(b, purge("1"));
    }

    @Test
    void balancerThatWasAway_missedMoreThanTheLogHolds_emptiesItsCache() throws Exception {
        start("a", a);
        String large = "x".repeat((int) InvalidationLog.MAX_BYTES / 2);
        a.requested.addAll(List.of(purge(large + "1"), purge(large + "2"), purge("last")));
        awaitLogged("a", "last");

        start("b", b);

        awaitApplied(b, CacheInvalidation.EVERYTHING, purge(large + "2"), purge("last"));
    }

    @Test
    void log_endsWithATornLine_keepsTheRestAndGoesOn() throws Exception {
        Path file = directory.resolve("log");
        new InvalidationLog(file, InstantSource.system()).append("a", List.of(purge("1")));
        Files.writeString(file, "{\"origin\":\"a\",\"num", StandardOpenOption.APPEND);

        new InvalidationLog(file, InstantSource.system()).append("a", List.of(purge("2")));

        List<InvalidationLog.Entry> entries =
                new InvalidationLog(file, InstantSource.system()).after(Positions.NONE);
        assertThat(entries)
                .flatMap(InvalidationLog.Entry::invalidations)
                .containsExactly(purge("1"), purge("2"));
        assertThat(entries.getLast().previous()).isEqualTo(entries.getFirst().number());
    }

    @Test
    void log_batchLargerThanItsLimit_isReplacedByEmptyingTheCaches() throws IOException {
        InvalidationLog log = new InvalidationLog(directory.resolve("log"), InstantSource.system());

        log.append("a", List.of(purge("x".repeat((int) InvalidationLog.MAX_BYTES))));

        assertThat(log.after(Positions.NONE))
                .flatMap(InvalidationLog.Entry::invalidations)
                .extracting(CacheInvalidation::target)
                .containsExactly(CacheInvalidation.Target.ALL);
    }

    @Test
    void log_invalidationWithoutACacheName_staysUsable() {
        InvalidationLog log = new InvalidationLog(directory.resolve("log"), InstantSource.system());
        String json = Json.write(CacheInvalidation.EVERYTHING).replace("\"\"", "null");

        Throwable refusal =
                catchThrowable(
                        () -> log.append("a", List.of(Json.read(json, CacheInvalidation.class))));

        assertThat(log.after(Positions.NONE)).isEmpty();
        assertThat(refusal).isInstanceOf(IOException.class);
    }

    @Test
    void log_manyTimesItsLimit_keepsItsFileBounded() throws IOException {
        Path file = directory.resolve("log");
        InvalidationLog log = new InvalidationLog(file, InstantSource.system());

        for (int i = 0; i < 20; i++) {
            log.append("a", List.of(purge("x".repeat((int) InvalidationLog.MAX_BYTES / 5))));
            assertThat(Files.size(file)).isLessThan(2 * InvalidationLog.MAX_BYTES);
        }
    }

    @Test
    void hotObjects_areCopied_butNotFromACacheThatHasMissedAPurge() throws Exception {
        a.refusesInvalidations = true;
        start("a", a);
        start("b", b);
        b.requested.add(purge("/1"));
        awaitLogged("a", "/1");

        a.hot.addAll(List.of(hot("/1"), hot("/2"), hot("/3")));
        Polling.await("two rounds", () -> b.comparisons.get() > 2, () -> "");
        assertThat(b.copied).isEmpty();

        a.hot.remove(hot("/1"));
        int rounds = b.comparisons.get();
        Polling.await("a round without it", () -> b.comparisons.get() > rounds + 1, () -> "");
        a.refusesInvalidations = false;
        Polling.await("the copies", () -> b.copied.equals(Set.of("/2", "/3")), b.copied::toString);
    }

    @Test
    void hotObjects_ofAnotherConfiguration_areNotOffered() throws IOException {
        a.hot.add(hot("/1"));
        start("a", a);
        CacheRpc rpc = new CacheRpc(connection("a"));

        assertThat(rpc.hottest("same")).containsExactly(hot("/1"));
        assertThat(rpc.hottest("other")).isEmpty();
        assertThat(rpc.copy("other", Positions.NONE, a.hot)).isEmpty();
    }

    private static CacheInvalidation purge(String key) {
        return new CacheInvalidation(
                "c", CacheInvalidation.Target.KEYS, List.of(key), Optional.of(SoftPurge.EXPIRE));
    }

    private static HotObject hot(String key) {
        return new HotObject("c", key, 0, 0, HotObject.MAX_BYTES);
    }

    private static void awaitApplied(FakeReplica replica, CacheInvalidation... expected)
            throws Exception {
        Polling.await(
                "the invalidations",
                () -> replica.applied.size() >= expected.length,
                () -> replica.applied.size() + " are applied");
        assertThat(replica.applied).containsExactly(expected);
    }

    private void awaitLogged(String machine, String key) throws Exception {
        Path file = directory.resolve(machine).resolve("invalidations");
        Polling.await(
                "the log of " + machine,
                () -> Files.exists(file) && Files.readString(file).contains('"' + key + '"'),
                () -> "");
    }

    private void start(String name, @Nullable FakeReplica replica) {
        CacheReplication replication =
                new CacheReplication(name, directory.resolve(name), Duration.ofMillis(20));
        replication.start(
                new Peers() {
                    @Override
                    public List<String> names() {
                        return Stream.of("a", "b", "w")
                                .filter(other -> !other.equals(name))
                                .toList();
                    }

                    @Override
                    public Connection connection(String machine) {
                        return CacheReplicationTest.this.connection(machine);
                    }
                });
        if (replica != null) {
            replication.attach("plane", replica);
            replication.setConfiguration("plane", "same");
        }
        running.put(name, replication);
    }

    private void stop(String name) {
        Objects.requireNonNull(running.remove(name)).close();
    }

    private Peers.Connection connection(String machine) {
        return new Peers.Connection() {
            @Override
            public String send(Call call) throws IOException {
                CacheReplication peer = running.get(machine);
                if (peer == null) {
                    throw new IOException(machine + " is down");
                }
                Operations operations = new Operations();
                peer.addHandlers(operations);
                return operations.handle(call);
            }

            @Override
            public void close() {}
        };
    }
}
