package io.aplomb.platform.maintenance;

import com.google.protobuf.ByteString;
import io.aplomb.platform.drill.Page;
import io.aplomb.platform.drill.Report;
import io.aplomb.testkit.RecordedBytes;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MaintenanceCodecTest {
    @Test
    void everyStage_keepsItsRecordedBytes() throws IOException {
        Maintenance.Order order =
                new Maintenance.Order(
                        List.of("dnf", "-y"),
                        true,
                        List.of("a", "b"),
                        List.of("a"),
                        List.of(
                                new Page(
                                        URI.create("http://192.0.2.1/"),
                                        "shop",
                                        List.of("192.0.2.2"))));
        List<Report.Requests> requests = List.of(new Report.Requests(6, 5, 4, 3, 2, "status 503"));

        RecordedBytes.assertMessagesPinned(
                "platform/core/src/test/resources/io/aplomb/platform/maintenance/maintenance.hex",
                Stream.of(Maintenance.Stage.values())
                        .map(each -> new Maintenance(7, order, 1, each, "why", requests))
                        .toList(),
                each -> MaintenanceCodec.encode(each).toByteArray(),
                bytes -> MaintenanceCodec.decode(ByteString.copyFrom(bytes)));
    }
}
