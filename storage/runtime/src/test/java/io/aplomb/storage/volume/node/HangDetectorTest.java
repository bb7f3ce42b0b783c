package io.aplomb.storage.volume.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.linux.ProcessTable;
import io.aplomb.linux.RunningProcess;
import io.aplomb.testkit.Polling;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HangDetectorTest {
    @Test
    void unansweredRequest_processSleeps_isAHang() throws Exception {
        assertThat(verdicts(false, "read line"))
                .containsExactly(false, false, false, false, false, true);
    }

    @Test
    void unansweredRequest_processIsBusy_isNoHang() throws Exception {
        assertThat(verdicts(true, "while :; do :; done")).containsOnly(false);
    }

    private static List<Boolean> verdicts(boolean busy, String script) throws Exception {
        CompletableFuture<Void> answer = new CompletableFuture<>();
        Process child = new ProcessBuilder("sh", "-c", "echo; " + script).start();
        try {
            int pid = (int) child.pid();
            assertThat(child.getInputStream().read()).isEqualTo('\n');
            Polling.await("the script runs", () -> ProcessTable.isBusy(pid) == busy, () -> script);
            RunningProcess process = ProcessTable.find(pid).orElseThrow();
            HangDetector detector = new HangDetector(_ -> answer.join());
            return IntStream.range(0, 6).mapToObj(_ -> detector.hangs(process)).toList();
        } finally {
            child.destroyForcibly();
            answer.complete(null);
        }
    }
}
