package io.aplomb.platform.cli;

import io.aplomb.databases.client.DatabaseAccess;
import io.aplomb.databases.client.DatabaseImport;
import io.aplomb.databases.client.ImportSource;
import io.aplomb.databases.client.Login;
import io.aplomb.host.command.CommandFailure;
import io.aplomb.platform.apply.DaemonCluster;
import io.aplomb.platform.apply.RestoreRun;
import io.aplomb.platform.model.Database;
import io.aplomb.storage.backup.Moment;
import io.aplomb.storage.backup.node.RestoreAdmin;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A read-only server on an earlier state of the database, for as long as a command uses it. */
final class DatabaseCopy implements AutoCloseable {
    private final RestoreAdmin restores;
    private final RestoreAdmin.Copy copy;

    /** Restores the copy on this machine, for the owners of some logins. */
    DatabaseCopy(RestoreAdmin restores, Moment moment, List<Login> logins)
            throws CommandFailure, IOException, InterruptedException {
        Map<String, String> passwords = new HashMap<>();
        logins.forEach(login -> passwords.put(login.user(), login.password()));
        this.restores = restores;
        this.copy = restores.open(moment, passwords);
    }

    /** Returns the login of the same database in the copy. */
    Login login(Login live) {
        return live.atSocket(copy.socket());
    }

    /** Replaces some databases of the platform by those of a copy, as an import would. */
    static void replace(
            DaemonCluster cluster,
            Moment moment,
            List<String> names,
            RestoreRun.Commitment commitment)
            throws CommandFailure, IOException, InterruptedException {
        DatabaseAccess access = cluster.databaseAccess();
        List<Login> logins = new ArrayList<>();
        for (String name : names) {
            logins.add(access.login(Database.SET, name, DatabaseAccess.Use.WRITE));
        }
        try (DatabaseCopy copy = new DatabaseCopy(cluster.restores(), moment, logins)) {
            for (Login login : logins) {
                DatabaseImport load = new DatabaseImport(access, login, cluster::report);
                Runtime.getRuntime().addShutdownHook(new Thread(load::cleanUp));
                try {
                    load.stage(new ImportSource.Copy(copy.login(login)));
                } catch (IOException failed) {
                    throw new IOException(
                            failed.getMessage()
                                    + "\n  to restore the whole server instead, without a dump, add: --server",
                            failed);
                }
                commitment.commit();
                load.replace();
            }
        }
    }

    /** The daemon removes the copy anyway when this process ends. */
    @Override
    public void close() {
        try {
            restores.close(copy);
        } catch (CommandFailure | IOException _) {
            // The failure of the command, if any, is the one to report.
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
