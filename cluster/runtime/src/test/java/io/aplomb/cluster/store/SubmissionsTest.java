package io.aplomb.cluster.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeerId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests when a request is resent, with a leader that never answers and a manual timer. */
class SubmissionsTest {
    private static final Duration DEADLINE = Duration.ofHours(1);

    private final List<Runnable> attemptTimeouts = new ArrayList<>();
    private final List<RaftPeerId> targets = new ArrayList<>();
    private final List<CompletableFuture<RaftClientReply>> replies = new ArrayList<>();
    private final ManualTimer timer = new ManualTimer();
    private final Submissions submissions = new Submissions(new SilentLeader(), timer);
    private RaftPeerId leader = RaftPeerId.valueOf("first");

    private final class ManualTimer extends ScheduledThreadPoolExecutor {
        ManualTimer() {
            super(1);
        }

        @Override
        public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
            if (unit.toMillis(delay) == 1000) {
                attemptTimeouts.add(task);
            }
            return super.schedule(() -> {}, 1, TimeUnit.DAYS);
        }
    }

    private final class SilentLeader implements Submissions.Transport {
        @Override
        public Optional<RaftPeerId> leader() {
            return Optional.of(leader);
        }

        @Override
        public CompletableFuture<RaftClientReply> write(RaftPeerId to, byte[] envelope) {
            targets.add(to);
            replies.add(new CompletableFuture<>());
            return replies.getLast();
        }

        @Override
        public void reconnect(RaftPeerId to, Throwable failure) {
            throw new AssertionError("the connection has not failed", failure);
        }
    }

    @AfterEach
    void close() {
        submissions.close();
        timer.shutdownNow();
    }

    private void submit(int count) {
        for (int i = 0; i < count; i++) {
            submissions.mark(DEADLINE);
        }
    }

    private void passOneSecond() {
        List<Runnable> due = List.copyOf(attemptTimeouts);
        attemptTimeouts.clear();
        due.forEach(Runnable::run);
    }

    @Test
    void singleRequest_withoutAResponse_isResent() {
        submit(1);

        passOneSecond();

        assertThat(targets).hasSize(2);
    }

    @Test
    void leaderWithABacklog_getsNoCopies_untilItHasAnsweredTheOthers() {
        submit(10);

        passOneSecond();
        passOneSecond();
        assertThat(targets).hasSize(10);

        replies.subList(0, 9).forEach(each -> each.cancel(false));
        passOneSecond();
        assertThat(targets).hasSize(11);
    }

    @Test
    void newLeader_getsTheWholeBacklog() {
        submit(10);
        targets.clear();

        leader = RaftPeerId.valueOf("second");
        passOneSecond();

        assertThat(targets).hasSize(10).containsOnly(leader);
    }
}
