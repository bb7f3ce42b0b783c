package io.aplomb.storage.backup.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.storage.backup.Run;
import io.aplomb.testkit.Polling;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TasksTest {
    private final Tasks tasks = new Tasks();
    private final CompletableFuture<String> measurement = new CompletableFuture<>();
    private final CountDownLatch end = new CountDownLatch(1);

    @AfterEach
    void stop() {
        tasks.cancelAll();
    }

    @Test
    void unfinishedRestores_haveTheTimeLeft_andDoNotWaitForItsMeasurement() throws Exception {
        tasks.start(Request.of(Run.Kind.RESTORE, "files"), this::place);
        tasks.start(new Request(Run.Kind.RESTORE, "copy", "", 0, "/srv/copy"), this::place);
        tasks.start(Request.of(Run.Kind.BACKUP, "database"), this::place);

        await(List.of("the restore of files has not ended: placing"));
        assertThat(measurement.complete("about 3 min left")).isTrue();
        await(List.of("the restore of files has not ended: placing: about 3 min left"));
        end.countDown();
        await(List.of());
    }

    private String place(Task task) throws InterruptedException {
        task.step("placing", measurement::join);
        end.await();
        return "";
    }

    private void await(List<String> sentences) throws Exception {
        Polling.await(
                "the sentences " + sentences,
                () -> tasks.unfinishedRestores().equals(sentences),
                () -> tasks.unfinishedRestores().toString());
    }
}
