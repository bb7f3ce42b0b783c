package io.aplomb.platform.plan;

import com.google.protobuf.ByteString;
import io.aplomb.testkit.RecordedBytes;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HistoryTest {
    @Test
    void history_keepsItsRecordedBytes() throws IOException {
        RecordedBytes.assertMessagesPinned(
                "platform/core/src/test/resources/io/aplomb/platform/plan/history.hex",
                List.of(
                        new History(
                                List.of(
                                        new History.Release(
                                                "web",
                                                2,
                                                3,
                                                Map.of(
                                                        "web-a-8080",
                                                        Map.of("command", "./server")))))),
                each -> each.encode().toByteArray(),
                bytes -> History.decode(ByteString.copyFrom(bytes)));
    }
}
