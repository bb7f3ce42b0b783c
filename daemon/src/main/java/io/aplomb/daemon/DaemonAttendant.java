package io.aplomb.daemon;

import io.aplomb.api.platform.Action;
import io.aplomb.api.platform.Outcome;
import io.aplomb.host.control.Attendant;
import io.aplomb.host.control.ProcessPart;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Control socket service of the cluster daemon. It only reports that the daemon is running; everything else uses the cluster commands. */
final class DaemonAttendant implements Attendant {

    @Override
    public ProcessPart part() {
        return ProcessPart.of("cluster", List.of());
    }

    @Override
    public Optional<Outcome> act(Action action, String author) {
        return Optional.empty();
    }

    @Override
    public Outcome check(Path file, byte[] octets) {
        return reload();
    }

    @Override
    public Outcome reload() {
        return new Outcome(
                false,
                "the cluster has no configuration file; use aplomb resource, aplomb"
 + " property, ...");
    }
}
