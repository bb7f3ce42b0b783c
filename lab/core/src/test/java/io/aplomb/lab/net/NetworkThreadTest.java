package io.aplomb.lab.net;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.testkit.Polling;
import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class NetworkThreadTest {
    @Test
    void close_failsTheCallsThatWait_andLaterOnes() throws Exception {
        NetworkThread thread = new NetworkThread("test", () -> true);
        CountDownLatch busy = new CountDownLatch(1);
        Callable<Boolean> blocking =
                () -> {
                    busy.countDown();
                    return new CountDownLatch(1).await(1, TimeUnit.MINUTES);
                };
        Thread.ofPlatform().daemon().start(new FutureTask<>(() -> thread.call(blocking)));
        busy.await();
        FutureTask<Boolean> waiting = new FutureTask<>(() -> thread.call(() -> true));
        Thread caller = Thread.ofPlatform().daemon().start(waiting);
        Polling.await("the call waits", () -> caller.getState() == Thread.State.WAITING, () -> "");

        thread.close();

        assertThatThrownBy(() -> waiting.get(30, TimeUnit.SECONDS))
                .hasCauseInstanceOf(IOException.class);
        assertThatThrownBy(() -> thread.call(() -> true)).isInstanceOf(IOException.class);
    }
}
