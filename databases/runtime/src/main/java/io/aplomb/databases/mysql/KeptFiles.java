package io.aplomb.databases.mysql;

import io.aplomb.databases.server.Account;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;

/** The directories beside the data that keep the files which a clone or a repair replaces. */
record KeptFiles(Installation installation) {
    /** Every crash can add a directory, so only the latest ones of each kind stay. */
    private static final int MAX_KEPT = 3;

    /** Creates an empty directory whose name has a kind and the time, and removes the oldest. */
    Path create(String kind) throws IOException, InterruptedException {
        Account account = installation.account();
        Path parent = installation.sibling("diverged");
        account.createDirectory(parent);
        List<Path> older =
                account.system().list(parent).stream()
                        .filter(entry -> String.valueOf(entry.getFileName()).startsWith(kind + "-"))
                        .sorted(Comparator.reverseOrder())
                        .skip(MAX_KEPT - 1)
                        .toList();
        for (Path directory : older) {
            account.removeDirectory(directory, Instance.LONG_LIMIT);
        }
        String time =
                Instant.now().truncatedTo(ChronoUnit.SECONDS).toString().replaceAll("[-:]", "");
        Path created = parent.resolve(kind + "-" + time);
        account.createDirectory(created);
        return created;
    }
}
