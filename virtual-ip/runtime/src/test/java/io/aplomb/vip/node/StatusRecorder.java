package io.aplomb.vip.node;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.vip.vrrp.track.TrackStatus;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** Listener that records tracking statuses, so that a test can wait for them. */
final class StatusRecorder {

    private static final long TIMEOUT_S = 60;

    private final BlockingQueue<String> all = new LinkedBlockingQueue<>();

    void accept(String name, TrackStatus status) {
        all.add(name + " " + status);
    }

    /** Waits for the next recorded status. */
    String next() throws InterruptedException {
        String next = all.poll(TIMEOUT_S, SECONDS);
        assertThat(next).as("a status within %s s", TIMEOUT_S).isNotNull();
        return next;
    }

    boolean isEmpty() {
        return all.isEmpty();
    }
}
