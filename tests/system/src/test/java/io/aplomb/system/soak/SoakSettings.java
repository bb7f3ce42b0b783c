package io.aplomb.system.soak;

import io.aplomb.base.Check;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The parameters of a soak run.
 *
 * @param seed the seed of the first lab; each further lab uses the next number
 * @param faults the number of faults in all labs together
 * @param nodes the number of nodes in each lab
 * @param labs the number of labs that run in parallel
 * @param directory receives the files of each lab, which are kept after a failure
 */
record SoakSettings(
        long seed, int faults, int nodes, int labs, List<FaultKind> kinds, Path directory) {
    private static final String PREFIX = "aplomb.faults.";

    /** The defaults give a run of about a minute. */
    private static final int DEFAULT_FAULTS = 9;

    private static final long DEFAULT_SEED = 1;
    private static final int FEWEST_NODES = 3;

    SoakSettings {
        Check.argument(
                nodes >= FEWEST_NODES, "a cluster needs three nodes to survive the loss of one");
        Check.argument(labs >= 1 && faults >= labs, "each lab needs at least one fault");
    }

    /** Reads the system properties that {@code tests/soak/run} sets. */
    static SoakSettings fromSystemProperties() {
        String kinds = System.getProperty(PREFIX + "kinds", "");
        return new SoakSettings(
                Long.getLong(PREFIX + "seed", DEFAULT_SEED),
                Integer.getInteger(PREFIX + "count", DEFAULT_FAULTS),
                Integer.getInteger(PREFIX + "nodes", FEWEST_NODES),
                Integer.getInteger(PREFIX + "labs", 1),
                kinds.isEmpty()
                        ? List.of(FaultKind.values())
                        : Stream.of(kinds.split(",")).map(FaultKind::labelled).toList(),
                Path.of(System.getProperty("java.io.tmpdir")));
    }

    /** Returns the number of faults of one lab, counted from zero. */
    int faultsOf(int lab) {
        return faults / labs + (lab < faults % labs ? 1 : 0);
    }
}
