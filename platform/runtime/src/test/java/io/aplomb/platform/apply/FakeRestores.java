package io.aplomb.platform.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.api.admin.Counters;
import io.aplomb.cluster.model.Element;
import io.aplomb.platform.compile.Definition;
import io.aplomb.platform.restore.RestoreScope;
import io.aplomb.storage.backup.Gap;
import io.aplomb.storage.backup.Moment;
import io.aplomb.storage.backup.node.RestoreAdmin;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The data of a {@link FakeCluster}'s application over time. Each job has one value, such as its
 * rows, and the backups have every earlier one.
 */
final class FakeRestores implements RestoreAdmin {
    static final String EMPTY = "empty";

    /** The present values, by job. */
    final Map<String, String> live = new TreeMap<>();

    /** The last number that the database's only counter has issued. */
    long counter;

    /** The time at which the backups of the database end. */
    long untilMs = Long.MAX_VALUE;

    /** The gap in the backups of the files around any time. */
    Gap gap = Gap.NONE;

    private final NavigableMap<Long, State> history = new TreeMap<>();
    private final FakeCluster cluster;
    private long nowMs;
    private Moment staged = Moment.at("database", 0);

    private record State(Map<String, String> values, long counter) {}

    FakeRestores(FakeCluster cluster) {
        this.cluster = cluster;
        history.put(0L, new State(Map.of(), 0));
    }

    /** Gives all parts a value, issues some numbers, and returns the time. */
    long write(String value) {
        List.of("database", "files", "state", "valkey-web").forEach(job -> live.put(job, value));
        counter += 40;
        return record();
    }

    private long record() {
        nowMs += 1_000;
        history.put(nowMs, new State(Map.copyOf(live), counter));
        return nowMs;
    }

    private State at(Moment moment) {
        return history.floorEntry(moment.timeMs() == 0 ? untilMs : moment.timeMs()).getValue();
    }

    private void change(String description, FakeCluster.Change change) throws IOException {
        Element cib = new Observer(cluster).cib();
        assertThat(RestoreScope.definitions(cib, "web"))
                .as("nothing runs during: %s", description)
                .allMatch(each -> Definition.isHeld(cib, each.id()));
        cluster.change(description, change);
    }

    private void replace(Moment moment) throws IOException {
        change(
                "replace " + moment.job(),
                () -> live.put(moment.job(), at(moment).values().get(moment.job())));
    }

    private static Counters counters(long last) {
        return new Counters(
                List.of(
                        new Counters.Counter(
                                "portal",
                                "users",
                                BigInteger.valueOf(last),
                                BigInteger.ONE,
                                BigInteger.valueOf(Integer.MAX_VALUE))));
    }

    @Override
    public Moment find(Moment wanted) {
        long timeMs = wanted.timeMs() == 0 ? nowMs : wanted.timeMs();
        return new Moment(
                wanted.job(),
                wanted.backup(),
                wanted.job().equals("database") ? Math.min(timeMs, untilMs) : timeMs);
    }

    @Override
    public Gap gap(Moment files) {
        return gap;
    }

    @Override
    public Moment save(String job) throws IOException {
        change("save " + job, this::record);
        return new Moment(job, "backup" + nowMs, nowMs);
    }

    @Override
    public Copy open(Moment moment, Map<String, String> passwords) throws IOException {
        throw new IOException("this cluster has no servers");
    }

    @Override
    public void close(Copy copy) {}

    @Override
    public Counters counters(String job, List<String> databases) {
        return counters(counter);
    }

    @Override
    public Counters countersAt(Moment moment, List<String> databases) {
        return counters(at(moment).counter());
    }

    @Override
    public void advance(String job, Counters issued) throws IOException {
        cluster.change(
                "advance",
                () ->
                        counters(counter)
                                .advancedTo(issued)
                                .forEach(each -> counter = each.last().longValueExact()));
    }

    @Override
    public Staged stageServer(Moment moment) throws IOException {
        if (!cluster.offline.isEmpty()) {
            throw new IOException("a member is offline");
        }
        staged = moment;
        return new Staged(moment.job(), "n1", "");
    }

    @Override
    public void replaceServer(Staged copy) throws IOException {
        replaceRows(staged);
    }

    void replaceRows(Moment moment) throws IOException {
        counter = at(moment).counter();
        replace(moment);
    }

    @Override
    public void replaceFiles(Moment moment, String directory) throws IOException {
        replace(moment);
    }

    @Override
    public void clearKeys(String job) throws IOException {
        change("clear " + job, () -> live.put(job, EMPTY));
    }

    @Override
    public void replaceKeys(Moment moment) throws IOException {
        replace(moment);
    }

    @Override
    public List<String> changedSecrets(Moment moment, List<String> names) {
        return Objects.equals(at(moment).values().get("state"), live.get("state"))
                ? List.of()
                : names;
    }

    @Override
    public void replaceSecrets(Moment moment, List<String> names, List<String> kept)
            throws IOException {
        if (!kept.containsAll(names)) {
            replace(moment);
        }
    }
}
