package io.aplomb.storage.mirror.node;

import io.aplomb.host.time.Loop;
import io.aplomb.host.time.SystemClock;
import io.aplomb.storage.mirror.MirrorChange;
import io.aplomb.storage.mirror.MirrorOption;
import io.aplomb.storage.mirror.MirrorPhase;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The thread that enforces the time limits of a mirror: the lag, and the duration of a switchover.
 * It never touches the directory, so a hung disk cannot keep it from reporting. Thread-safe.
 */
final class MirrorTimers {

    private static final Duration INTERVAL = Duration.ofMillis(500);

    /** A source knows best why it is not frozen, so the other nodes leave it time to say so. */
    private static final int CANCEL_DELAY_S = 3;

    private final MirrorStore store;
    private final Supplier<MemberStatus> status;
    private final Loop loop;

    // The following fields belong to the thread.
    private final Age switchover = new Age();
    private final Age epoch = new Age();
    private final Age receiver = new Age();

    /** The time for which a value has been the same. */
    private static final class Age {
        private Object value = "";
        private long sinceMs;

        long seconds(Object now) {
            if (!now.equals(value)) {
                value = now;
                sinceMs = SystemClock.nowMs();
            }
            return TimeUnit.MILLISECONDS.toSeconds(SystemClock.nowMs() - sinceMs);
        }
    }

    MirrorTimers(MirrorStore store, Supplier<MemberStatus> status) {
        this.store = store;
        this.status = status;
        this.loop =
                new Loop("mirror-" + store.name() + "-timers", this::check, INTERVAL::toMillis)
                        .startingAfter(INTERVAL)
                        .expectingOutages();
    }

    void start() {
        loop.start();
    }

    void stop(Duration limit) throws InterruptedException {
        loop.stop(limit);
    }

    private void check() throws IOException, InterruptedException {
        MirrorStore.View view = store.view();
        store.commit(cancellation(view).or(() -> lag(view)).orElseGet(MirrorChange.Check::new));
    }

    private Optional<MirrorChange> cancellation(MirrorStore.View view) {
        if (!(view.mirror().phase() instanceof MirrorPhase.SwitchingOver it)
                || view.mirror().remote().isPresent()) {
            return Optional.empty();
        }
        String self = store.node().self();
        boolean frozen = view.mirror().isFrozen(view.sessions());
        boolean awaited =
                frozen
                        ? view.receiver().equals(Optional.of(self))
                        : view.mirror().source().nodes().contains(self)
                                && !it.frozen().contains(self);
        if (switchover.seconds(it.attempt())
                < it.timeoutSeconds() + (awaited ? 0 : CANCEL_DELAY_S)) {
            return Optional.empty();
        }
        String step = frozen ? "the last run has not ended" : "the source is not read-only";
        return Optional.of(
                new MirrorChange.Cancel(
                        it.attempt(),
                        "%s after %d s%s"
                                .formatted(step, it.timeoutSeconds(), awaited ? detail() : "")));
    }

    private Optional<MirrorChange> lag(MirrorStore.View view) {
        if (view.mirror().isRemote(view.mirror().target())) {
            return Optional.empty();
        }
        long limitS = view.mirror().settings().number(MirrorOption.MAX_LAG);
        long epochS = epoch.seconds(view.mirror().epoch());
        long receiverS = receiver.seconds(view.receiver());
        String target = view.mirror().target().label();
        if (view.receiver().isEmpty() && receiverS > limitS) {
            return Optional.of(
                    new MirrorChange.Lagging(
                            "no node has received at %s for %d s".formatted(target, receiverS)));
        }
        if (!view.receiver().equals(Optional.of(store.node().self()))) {
            return Optional.empty();
        }
        long lagMs = status.get().lagMs();
        long lagS = lagMs < 0 ? epochS : TimeUnit.MILLISECONDS.toSeconds(lagMs);
        if (lagS > limitS) {
            return Optional.of(
                    new MirrorChange.Lagging(
                            "no run to %s has completed for %d s%s"
                                    .formatted(target, lagS, detail())));
        }
        return lagMs < 0 ? Optional.empty() : Optional.of(new MirrorChange.CaughtUp());
    }

    private String detail() {
        MemberStatus now = status.get();
        String text = now.problem().isEmpty() ? now.progress() : now.problem();
        return text.isEmpty() ? "" : ": " + text;
    }
}
