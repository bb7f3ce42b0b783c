package io.aplomb.databases.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.api.platform.DatabaseStatus.DatabaseLoad;
import io.aplomb.databases.server.Activity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class LoadSamplerTest {
    private final AtomicLong nowS = new AtomicLong();
    private final AtomicLong total = new AtomicLong(1_000);
    private final List<Runnable> pending = new ArrayList<>();
    private final LoadSampler sampler =
            new LoadSampler(
                    () -> new Activity(12, 100, 3, total.get()),
                    () -> TimeUnit.SECONDS.toNanos(nowS.get()),
                    pending::add);

    private Optional<DatabaseLoad> measure(long atS, long counter) {
        nowS.set(atS);
        total.set(counter);
        sampler.latest();
        pending.removeFirst().run();
        return sampler.latest();
    }

    @Test
    void rate_needsTwoReadingsOfOneRunOfTheServer() {
        assertThat(measure(0, 1_000)).contains(new DatabaseLoad(12, 100, 3, -1));
        assertThat(measure(5, 1_500)).contains(new DatabaseLoad(12, 100, 3, 100));
        assertThat(measure(10, 7)).contains(new DatabaseLoad(12, 100, 3, -1));
        assertThat(pending).isEmpty();
    }

    @Test
    void hungServer_isAskedOnce_andItsLoadBecomesUnknown() {
        measure(0, 1_000);
        nowS.set(5);
        assertThat(sampler.latest()).isPresent();
        nowS.set(60);
        assertThat(sampler.latest()).isEmpty();
        assertThat(pending).hasSize(1);
    }
}
