package io.aplomb.databases.client;

import io.aplomb.base.text.Amounts;
import io.aplomb.databases.dump.DumpSummary;
import io.aplomb.databases.dump.ImportCapacity;
import io.aplomb.databases.dump.ServerVersion;
import io.aplomb.databases.server.HandOverCheck;
import io.aplomb.host.command.CommandFailure;
import io.aplomb.host.time.Loop;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * The import of a dump or of another server's database, which replaces one database of a replica
 * set. The application keeps its data until the new data is complete; see {@link
 * io.aplomb.databases.server.ImportTarget}. The caller ensures that the set has one import at a
 * time. Only {@link #cleanUp} is thread-safe.
 */
public final class DatabaseImport {
    /** The name of the confirmation for a dump of another product, or of a newer version. */
    public static final String VERSION = "version";

    /** The name of the confirmation for a dump that does not show whether it is complete. */
    private static final String INCOMPLETE = "incomplete";

    /** An estimate of the size of tables and indexes, as a multiple of their SQL. */
    private static final int SIZE_FACTOR = 2;

    /** The room that an import leaves on each server, for the application and for the logs. */
    private static final long RESERVE_BYTES = 256 << 20;

    private static final long WATCH_PAUSE_MS = 1_000;

    private final DatabaseAccess access;
    private final Login login;
    private final SqlClient client;
    private final Consumer<String> report;

    /** Whether the servers may have staged or former data of this import. */
    private final AtomicBoolean needsCleanup = new AtomicBoolean();

    /** The user's consent to a consequence. */
    public interface Consent {
        /** Returns whether the user accepts it, by its name. */
        boolean isGiven(String name, String consequence);
    }

    /** A dump before it is loaded. The summary of a server has no rows. */
    private record Examined(DumpSummary summary, long sqlBytes, long neededBytes) {}

    /**
     * Prepares an import into the database of a login on the primary.
     *
     * @param report receives the progress, from any thread
     * @throws IOException if the engine has no SQL
     */
    public DatabaseImport(DatabaseAccess access, Login login, Consumer<String> report)
            throws IOException {
        this.access = access;
        this.login = login;
        this.client = SqlClient.of(login);
        this.report = report;
    }

    /** Checks a source, asks for consent, and imports it. */
    public void run(ImportSource source, Consent consent)
            throws CommandFailure, IOException, InterruptedException {
        access.discardImport(login.set());
        Examined examined = examine(source);
        if (examined.summary().tables().isEmpty()
                && !ClientProcess.lines(client.load(), client.listTables()).isEmpty()) {
            throw new IOException(
                    "the dump creates no table, and would only delete those of "
                            + login.database());
        }
        requireConsent(check(examined), consent);
        DumpSummary loaded = stage(source, examined);
        replace();
        report.accept(
                "Imported %s with %s into %s."
                        .formatted(
                                counted(loaded.tables().size(), "table"),
                                counted(loaded.totalRows(), "row"),
                                login.database()));
    }

    /**
     * Loads an earlier state of the database beside the present one, for {@link #replace}. Unlike
     * an import, it refuses to leave anything out, and keeps the present privileges of other roles.
     */
    public void stage(ImportSource.Copy copy)
            throws CommandFailure, IOException, InterruptedException {
        access.discardImport(login.set());
        Examined examined = examine(copy);
        if (!examined.summary().notes().isEmpty()) {
            throw new IOException(
                    "the database cannot be copied exactly: "
                            + String.join(" ", examined.summary().notes()));
        }
        Map<String, String> _ = check(examined);
        DumpSummary _ = stage(copy, examined);
    }

    private DumpSummary stage(ImportSource source, Examined examined)
            throws IOException, InterruptedException {
        DumpSummary loaded;
        needsCleanup.set(true);
        try {
            Login staging = access.prepareImport(login, examined.summary().extensions());
            report.accept(
                    "Loading the dump on %s, beside the present data."
                            .formatted(login.server().node()));
            loaded = load(source, SqlClient.of(staging), examined.sqlBytes());
            compare(loaded, SqlClient.of(staging));
            if (!(source instanceof ImportSource.Copy)) {
                makeExtensionsVisible(loaded);
            } else if (client instanceof PostgresqlClient postgresql) {
                postgresql.copyPrivilegesTo(SqlClient.of(staging));
            }
        } catch (CommandFailure | IOException failed) {
            cleanUp();
            throw new IOException(
                    "%s\n  the database %s is unchanged"
                            .formatted(reason(failed), login.database()),
                    failed);
        }
        // The caller is interrupted if it loses its lock.
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        return loaded;
    }

    /**
     * Removes the staged or the former data, which makes {@link #run} fail. If a server is
     * replacing the database, it waits for that.
     */
    public synchronized void cleanUp() {
        if (!needsCleanup.getAndSet(false)) {
            return;
        }
        try {
            access.discardImport(login.set());
        } catch (CommandFailure | IOException | InterruptedException failed) {
            report.accept(
                    "Warning: the cleanup has failed; the next import repeats it: "
                            + reason(failed));
        }
    }

    private static String reason(Exception failed) {
        return failed instanceof CommandFailure failure
                ? failure.reason()
                : String.valueOf(failed.getMessage());
    }

    private Examined examine(ImportSource source) throws IOException, InterruptedException {
        report.accept("Examining the source.");
        OutputStream nowhere = OutputStream.nullOutputStream();
        if (source instanceof ImportSource.Server server) {
            if (server.protocol() != login.engine().protocol()) {
                throw new IOException(
                        "the set '%s' runs %s, and cannot load a database of another kind"
                                .formatted(login.set(), login.engine().label()));
            }
            long sizeBytes = client.examine(server);
            try (DumpStream schema =
                    DumpStream.of((group, out) -> client.dump(server, false, group, out))) {
                return new Examined(
                        schema.copy(login.engine(), nowhere), 0, sizeBytes + RESERVE_BYTES);
            }
        }
        try (DumpStream dump = open(source);
                TransferMeter meter = new TransferMeter(0, this::indented)) {
            DumpSummary summary = dump.copy(login.engine(), meter.counting(nowhere));
            return new Examined(
                    summary,
                    summary.sizeBytes(),
                    SIZE_FACTOR * summary.sizeBytes() + RESERVE_BYTES);
        }
    }

    private DumpStream open(ImportSource source) throws IOException {
        return switch (source) {
            case ImportSource.DumpPath(Path path) -> DumpStream.of(path, client);
            case ImportSource.Server server ->
                    DumpStream.of((group, out) -> client.dump(server, true, group, out));
            case ImportSource.Copy(Login copy) ->
                    DumpStream.of((_, out) -> SqlClient.of(copy).dumpTo(out));
        };
    }

    private static String counted(long count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }

    private void indented(String line) {
        report.accept("  " + line);
    }

    /** Fails unless all servers can take a dump, and returns the consequences by their names. */
    private Map<String, String> check(Examined examined)
            throws CommandFailure, IOException, InterruptedException {
        DumpSummary dump = examined.summary();
        List<ImportCapacity> servers = access.importCapacities(login);
        ServerVersion own = servers.getFirst().version();
        indented(
                "It has %s%s, and needs about %s on each server."
                        .formatted(
                                counted(dump.tables().size(), "table"),
                                dump.version().map(" of %s"::formatted).orElse(""),
                                Amounts.size(examined.neededBytes())));
        dump.notes().forEach(this::indented);
        List<String> obstacles =
                servers.stream()
                        .flatMap(each -> each.obstacles(dump, examined.neededBytes()).stream())
                        .distinct()
                        .toList();
        if (!obstacles.isEmpty()) {
            throw CommandFailure.because(obstacles.toArray(String[]::new));
        }
        Map<String, String> consequences = new LinkedHashMap<>();
        ServerVersion origin = dump.version().orElse(own);
        if (!own.includes(origin)) {
            consequences.put(
                    VERSION,
                    "The source is %s, whose SQL may fail or behave differently on %s."
                            .formatted(origin, own));
        }
        List<String> present = ClientProcess.lines(client.load(), client.listTables());
        List<String> lacking = dump.lacks(present);
        if (!lacking.isEmpty()) {
            indented(
                    "It lacks these tables of %s, which would be deleted:"
                            .formatted(login.database()));
            lacking.forEach(table -> indented("  " + table));
        }
        if (!dump.marksItsEnd()) {
            String doubt =
                    "The dump lacks the comments of its program, so nothing shows whether it is complete.";
            indented(doubt);
            if (!present.isEmpty()) {
                consequences.put(INCOMPLETE, doubt);
            }
        }
        consequences.merge(
                login.database(),
                "This deletes all that the database %s has now.".formatted(login.database()),
                (first, second) -> first + " " + second);
        return consequences;
    }

    private static void requireConsent(Map<String, String> consequences, Consent consent)
            throws CommandFailure {
        for (Map.Entry<String, String> each : consequences.entrySet()) {
            if (!consent.isGiven(each.getKey(), each.getValue())) {
                throw CommandFailure.because(
                        "nothing was imported",
                        "  " + String.join(" ", consequences.values()),
                        "  to accept that, add: --confirm "
                                + String.join(",", consequences.keySet()));
            }
        }
    }

    private DumpSummary load(ImportSource source, SqlClient staging, long totalBytes)
            throws IOException, InterruptedException {
        try (DumpStream dump = open(source);
                ClientProcess loader =
                        ClientProcess.start(staging.load(), ProcessBuilder.Redirect.DISCARD);
                TransferMeter meter = new TransferMeter(totalBytes, this::indented)) {
            return watched(
                    loader,
                    () -> {
                        DumpSummary summary =
                                dump.copy(login.engine(), meter.counting(loader.input()));
                        loader.input().close();
                        loader.requireSuccess();
                        return summary;
                    });
        }
    }

    private interface ClientWork<T> {
        T run() throws IOException, InterruptedException;
    }

    /**
     * Does some work with a client of the staged database, and kills that at an {@link #obstacle}.
     */
    private <T> T watched(ClientProcess process, ClientWork<T> work)
            throws IOException, InterruptedException {
        AtomicReference<String> found = new AtomicReference<>();
        Loop watch =
                new Loop(
                                "import-watch",
                                () ->
                                        obstacle()
                                                .ifPresent(text -> {
                                                    found.set(text);
                                                    process.close();
                                                }),
                                () -> WATCH_PAUSE_MS)
                        .expectingOutages();
        watch.start();
        try {
            return work.run();
        } catch (IOException failed) {
            throw found.get() == null
                    ? process.cause(failed)
                    : new IOException(found.get(), failed);
        } finally {
            watch.stop();
        }
    }

    /**
     * Returns why the import must end. A client would wait for ever for a machine that has lost its
     * power, and the space that the data needs was only estimated.
     */
    private Optional<String> obstacle() throws IOException, InterruptedException {
        try {
            Login present = access.login(login.set(), login.database(), DatabaseAccess.Use.WRITE);
            if (present.server().epoch() != login.server().epoch()) {
                return Optional.of("the primary has changed; repeat the import");
            }
            return access.roomBytes(login.set()).entrySet().stream()
                    .filter(each -> each.getValue() < RESERVE_BYTES)
                    .map(each ->
                            "the import would fill the disk of %s; enlarge it"
                                    .formatted(each.getKey()))
                    .findFirst();
        } catch (CommandFailure failed) {
            throw new IOException(failed.reason(), failed);
        }
    }

    private void compare(DumpSummary dump, SqlClient staging)
            throws IOException, InterruptedException {
        report.accept("Counting the rows.");
        List<String> tables = List.copyOf(dump.rows().keySet());
        List<String> counts;
        try (ClientProcess counter = ClientProcess.start(staging.load())) {
            counts = watched(counter, () -> counter.lines(staging.countRows(tables)));
        }
        if (counts.size() != tables.size()) {
            throw new IOException(
                    "the server has counted %d of %d tables"
                            .formatted(counts.size(), tables.size()));
        }
        List<String> differences = new ArrayList<>();
        for (int i = 0; i < tables.size(); i++) {
            String expected = String.valueOf(dump.rows().get(tables.get(i)));
            if (!counts.get(i).equals(expected) && !counts.get(i).equals(SqlClient.NOT_COUNTED)) {
                differences.add(
                        "%s has %s instead of %s"
                                .formatted(tables.get(i), counts.get(i), expected));
            }
        }
        if (!differences.isEmpty()) {
            throw new IOException(
                    "the numbers of rows differ from the dump's: "
                            + HandOverCheck.list(differences));
        }
        indented("Each table has as many rows as the dump.");
    }

    /**
     * A dump does not have the search path of its source. PostgreSQL finds the operators of an
     * extension only through that path, and would otherwise compare citext as text. The imported
     * database takes over the settings of the present one.
     */
    private void makeExtensionsVisible(DumpSummary dump) throws IOException, InterruptedException {
        if (client instanceof PostgresqlClient postgresql && !dump.extensions().isEmpty()) {
            postgresql
                    .extendSearchPath(dump.extensions().values())
                    .ifPresent(path ->
                            indented("To find the extensions, the search_path is now: " + path));
        }
    }

    /** Puts the staged data in the place of the present data. */
    public void replace() throws IOException, InterruptedException {
        report.accept("Replacing the database %s.".formatted(login.database()));
        try {
            access.replaceByImport(login);
        } catch (CommandFailure | IOException failed) {
            throw new IOException(
                    "%s\n  the database has either all its former tables or all imported ones; repeat the import"
                            .formatted(reason(failed)),
                    failed);
        } finally {
            cleanUp();
        }
    }
}
