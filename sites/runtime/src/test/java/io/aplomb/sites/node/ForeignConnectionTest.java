package io.aplomb.sites.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.aplomb.base.Clock;
import io.aplomb.host.time.Loop;
import io.aplomb.host.time.SystemClock;
import io.aplomb.sites.model.Machine;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ForeignConnectionTest {
    /** A network on which every connection is refused. */
    private record Refusing(List<String> tried, Clock clock, String fingerprint)
            implements Environment {
        @Override
        public Loop loop(String name, Loop.Task task, LongSupplier pauseMs) {
            return new Loop(name, task, pauseMs);
        }

        @Override
        public Channel connect(String self, Machine machine) throws IOException {
            tried.add(machine.name());
            throw new IOException("refused");
        }
    }

    @Test
    void call_whileNoMachineAnswers_triesAllOnceAndThenTwoInTurn() throws IOException {
        List<Machine> machines =
                Stream.of("a", "b", "c", "d", "e").map(name -> new Machine(name, "", "")).toList();
        List<String> tried = new ArrayList<>();

        try (var connection =
                new ForeignConnection(new Refusing(tried, SystemClock.INSTANCE, ""), "self")) {
            for (int i = 0; i < 4; i++) {
                assertThatIOException()
                        .isThrownBy(() -> connection.call(machines, Sites.LEASE, 1L));
                tried.add(" ");
            }
        }

        assertThat(String.join("", tried)).isEqualTo("abcde ab cd ea ");
    }
}
