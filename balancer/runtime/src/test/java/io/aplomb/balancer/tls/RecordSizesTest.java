package io.aplomb.balancer.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.model.TlsTuning;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests {@code tune.ssl.maxrecord} and {@code tune.idletimer}. */
class RecordSizesTest {
    @Test
    void records_ofALongTransfer_growAndShrinkAfterAPause() {
        List<Integer> sizes = new ArrayList<>();
        EmbeddedChannel channel =
                new EmbeddedChannel(
                        new RecordSizes(
                                new TlsTuning.SmallRecords(1_400, 1_000), 9_000, sizes::add));
        channel.freezeTime();
        sizes.clear();
        for (int pauseMs : List.of(0, 0, 0, 999, 1_000)) {
            channel.advanceTimeBy(pauseMs, TimeUnit.MILLISECONDS);
            channel.writeOutbound(Unpooled.wrappedBuffer(new byte[30_000]));
        }
        channel.finishAndReleaseAll();
        assertThat(sizes).containsExactly(1_400, 1_400, 9_000, 9_000, 1_400);
    }
}
