package io.aplomb.cluster.watchdog;

import io.aplomb.linux.SystemCallException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The daemon's substitute for the first steps of the watchdog's emergency stop, for a lease that
 * expires while no watchdog process is running. The agents' stop actions alone could take longer
 * than the other nodes wait.
 */
final class FallbackStop {
    private static final Logger LOG = LoggerFactory.getLogger(FallbackStop.class);

    private FallbackStop() {}

    /** Removes the addresses and routes of the resources, and kills their processes. */
    static void run(List<LeasedResource> resources) {
        if (resources.isEmpty()) {
            return;
        }
        try (NetworkRemover remover = NetworkRemover.open()) {
            remover.remove(resources.stream().flatMap(each -> each.removals().stream()).toList());
        } catch (SystemCallException refused) {
            LOG.error("cannot remove the addresses of the resources: {}", refused.getMessage());
        }
        if (!StepRunner.kill(
                resources.stream().flatMap(each -> each.processes().stream()).toList())) {
            LOG.error("some processes of the resources could not be killed");
        }
    }
}
