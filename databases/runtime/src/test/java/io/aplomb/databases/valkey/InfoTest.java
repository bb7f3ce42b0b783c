package io.aplomb.databases.valkey;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InfoTest {
    @ParameterizedTest
    @CsvSource({"10, 16384, 256", "2000, 16384, 2000", "10000, 16384, 4096", "600, 512, 256"})
    void replicaBuffer_followsTheData_withinAQuarterOfTheMemory(
            long dataMib, long memoryMib, long bufferMib) {
        Info info =
                Info.parse(
                        "used_memory_dataset:%d\ntotal_system_memory:%d"
                                .formatted(dataMib << 20, memoryMib << 20));

        assertThat(info.replicaBufferBytes()).isEqualTo(bufferMib << 20);
    }

    @Test
    void progress_whileLoading_hasTheTimeLeft() {
        Info info =
                Info.parse(
                        "loading:1\nloading_loaded_bytes:1048576\nloading_total_bytes:4194304\nloading_eta_seconds:9");

        assertThat(info.progress())
                .isEqualTo("loading the data: 1.0 MiB of 4.0 MiB, about 9 s left");
    }
}
