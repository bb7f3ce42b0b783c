package io.aplomb.platform.apply;

import io.aplomb.testkit.SystemTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the {@link RunProperties} for every change, and for many pairs. */
@SystemTest
@Timeout(3600)
class RunPropertiesSoak {
    @TempDir private Path directory;

    static List<RunProperties.Row> rows() throws IOException {
        return RunProperties.rows();
    }

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("aplomb.pairs", 300));
    }

    /** Each step fails in turn, with a kill at a random moment. */
    @ParameterizedTest
    @MethodSource("rows")
    void singleChange_hasBothProperties(RunProperties.Row row) throws Exception {
        new RunProperties(directory, row).check(new Random(row.hashCode()), true);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void pairOfChanges_hasBothProperties(int seed) throws Exception {
        RunProperties.checkPair(directory, seed);
    }
}
