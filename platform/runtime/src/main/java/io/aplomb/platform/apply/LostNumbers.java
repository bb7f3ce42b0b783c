package io.aplomb.platform.apply;

import io.aplomb.api.admin.Counters;
import io.aplomb.host.command.CommandFailure;
import io.aplomb.platform.compile.DataOperations;
import io.aplomb.storage.backup.Moment;
import io.aplomb.storage.backup.node.RestoreAdmin;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The counters of a database whose last writes were lost with its servers. */
record LostNumbers(RestoreAdmin restores, Consumer<String> out) {
    /**
     * Returns positions that the lost counters are unlikely to have passed.
     *
     * @param last the end of the backups; empty if the running server has been restored from that
     */
    Counters estimate(Optional<Moment> last)
            throws CommandFailure, IOException, InterruptedException {
        if (last.isPresent()) {
            try {
                return restores.countersAt(restores.find(last.get()), List.of()).withMargin();
            } catch (CommandFailure unreadable) {
                // Damage to the last backup can be the reason for the choice of an earlier time.
                out.accept(
                        "Warning: the numbers that were issued after the restored time are unknown: "
                                + unreadable.reason());
            }
        }
        return restores.counters(DataOperations.DATABASE_JOB, List.of()).withMargin();
    }
}
