package io.aplomb.databases.postgresql;

import io.aplomb.databases.server.Account;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A base backup through SQL functions, for installations without pg_basebackup. It needs PostgreSQL
 * 15 and supports no tablespaces. The standby fetches the WAL itself, from its replication slot.
 *
 * <p>Source: PostgreSQL manual, "Making a Base Backup Using the Low Level API".
 */
record SqlBaseBackup(Upstream upstream, Account account, Path target) {
    private static final int CHUNK_BYTES = 1 << 20;

    private static final Set<String> EMPTIED_DIRECTORIES =
            Set.of(
                    "pg_wal",
                    "pg_replslot",
                    "pg_dynshmem",
                    "pg_notify",
                    "pg_serial",
                    "pg_snapshots",
                    "pg_stat_tmp",
                    "pg_subtrans");

    private static final Pattern OMITTED =
            Pattern.compile("postmaster\\.(pid|opts)|pg_internal\\.init.*|pgsql_tmp.*");

    /** Copies the primary's data to a new directory, with the permissions of the account. */
    static void copy(Upstream upstream, Account account, Path destination)
            throws IOException, InterruptedException {
        account.createDirectory(destination);
        new SqlBaseBackup(upstream, account, destination).copyAll();
        account.run(
                List.of("sync", "-f", destination.toString()), Map.of(), "", Instance.LONG_LIMIT);
    }

    private void copyAll() throws IOException, InterruptedException {
        try (Session primary = Session.remote(upstream)) {
            if (primary.holds("EXISTS (SELECT FROM pg_tablespace WHERE oid >= 16384)")) {
                throw new IOException("cloning tablespaces needs pg_basebackup; install it");
            }
            primary.rowsWithin(Duration.ofHours(1), "SELECT pg_backup_start('aplomb', true)");
            copyDirectory(primary, ".");
            String label = primary.text("SELECT labelfile FROM pg_backup_stop(false)");
            account.write(target.resolve("backup_label"), label);
        }
    }

    private void copyDirectory(Session primary, String directory)
            throws IOException, InterruptedException {
        String listing =
                "SELECT name, (pg_stat_file(%1$s || '/' || name, true)).isdir FROM pg_ls_dir(%1$s, true, false) AS name"
                        .formatted(Session.literal(directory));
        boolean onlyHistory = directory.equals("./pg_wal");
        for (List<String> entry : primary.rows(listing)) {
            String name = entry.getFirst();
            String path = directory + '/' + name;
            if (name.contains("/") || name.equals("..") || OMITTED.matcher(name).matches()) {
                continue;
            }
            if (entry.get(1).equals("t")) {
                account.createDirectory(target.resolve(path));
                if (name.equals("pg_wal") || !EMPTIED_DIRECTORIES.contains(name)) {
                    copyDirectory(primary, path);
                }
            } else if (!directory.startsWith("./pg_wal")
                    || (onlyHistory && name.endsWith(".history"))) {
                copyFile(primary, path);
            }
        }
    }

    /**
     * Copies one file from the primary. A file that changes or vanishes meanwhile is repaired by
     * the replay.
     */
    private void copyFile(Session primary, String path) throws IOException, InterruptedException {
        Path file = target.resolve(path);
        try (OutputStream out =
                Channels.newOutputStream(account.system().call(() -> create(file)))) {
            int length = CHUNK_BYTES;
            for (long offset = 0; length == CHUNK_BYTES; offset += length) {
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
                String query =
                        "SELECT pg_read_binary_file(%s, %d, %d, true)"
                                .formatted(Session.literal(path), offset, CHUNK_BYTES);
                byte[] chunk = primary.bytes(query).orElse(new byte[0]);
                out.write(chunk);
                length = chunk.length;
            }
        }
    }

    private static FileChannel create(Path file) throws IOException {
        return FileChannel.open(
                file,
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    }
}
