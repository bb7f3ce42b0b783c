package io.aplomb.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.cluster.controller.Controller;
import io.aplomb.cluster.controller.Input;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class ControlLoopTest {
    /** Returns the error that terminates a loop with the given polling function. */
    private static Throwable defect(Supplier<List<Input>> look) throws Exception {
        CompletableFuture<Throwable> defect = new CompletableFuture<>();
        Controller controller = new Controller("n1", "1", Map.of(), System.nanoTime());
        try (ControlLoop loop =
                new ControlLoop("n1", controller, look, _ -> {}, defect::complete)) {
            loop.start();
            return defect.get(60, TimeUnit.SECONDS);
        }
    }

    @Test
    void fault_ofALook_isTold() throws Exception {
        Throwable told =
                defect(
                        () -> {
                            throw new IllegalStateException("a look");
                        });

        assertThat(told).hasMessage("a look");
    }

    @Test
    void memory_thatIsShort_isTold() throws Exception {
        Throwable told =
                defect(
                        () -> {
                            throw new OutOfMemoryError("no thread can be started");
                        });

        assertThat(told).isInstanceOf(OutOfMemoryError.class);
    }
}
