package io.aplomb.storage.restic;

import io.aplomb.base.VersionRange;
import io.aplomb.host.process.SystemPrograms;
import io.aplomb.storage.backup.Destination;
import java.io.IOException;
import java.util.Optional;

/** The check of this machine's restic before it gets a new destination. Backups never make it. */
public final class ResticVersion {
    private ResticVersion() {}

    /** Fails if restic is missing or too old. */
    public static void require() throws IOException, InterruptedException {
        require(SystemPrograms.find("restic", "restic").toString());
    }

    static void require(String program) throws IOException, InterruptedException {
        Optional<String> old =
                VersionRange.find(SystemPrograms.run(program, "version"))
                        .filter(Destination.RESTIC::isTooOld);
        if (old.isPresent()) {
            throw new IOException(
                    Destination.RESTIC.refusal(old.get())
                            + "; put restic's own build in /usr/local/bin");
        }
    }
}
