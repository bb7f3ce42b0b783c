package io.aplomb.system.soak;

import io.aplomb.system.Launcher;
import io.aplomb.system.RunsClusters;
import org.junit.jupiter.api.Test;

/** Runs the fault injector for about a minute. {@code tests/soak/run} makes it run for longer. */
@RunsClusters
class RandomFaultSoak {
    @Test
    void seededFaults_runNothingTwiceAndStopNothingHealthy() throws Exception {
        Soak.run(Launcher.built());
    }
}
