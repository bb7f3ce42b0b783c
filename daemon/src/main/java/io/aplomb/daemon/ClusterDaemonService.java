package io.aplomb.daemon;

import io.aplomb.api.platform.Action;
import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.host.control.ManagedService;
import io.aplomb.host.control.ProcessStatusReport;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Control socket service of the cluster daemon. It only reports that the daemon is running;
 * everything else uses the cluster commands.
 */
final class ClusterDaemonService implements ManagedService {

    @Override
    public ProcessStatusReport status() {
        return ProcessStatusReport.of("cluster", List.of());
    }

    @Override
    public Optional<ActionOutcome> act(Action action, String author) {
        return Optional.empty();
    }

    @Override
    public ActionOutcome check(Path file, byte[] bytes) {
        return reload();
    }

    @Override
    public ActionOutcome reload() {
        return new ActionOutcome(
                false,
                "the cluster has no configuration file; use aplomb resource, aplomb"
                        + " property, ...");
    }
}
