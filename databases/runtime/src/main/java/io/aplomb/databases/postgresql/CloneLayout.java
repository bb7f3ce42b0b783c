package io.aplomb.databases.postgresql;

import io.aplomb.databases.server.CloneChecks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The places of a clone's files outside the data directory. The log and the tablespaces stay where
 * this node has them. A new tablespace goes where the primary has it. Immutable.
 *
 * @param options the arguments that make pg_basebackup write into the staging directories
 */
record CloneLayout(List<LinkedDirectory> directories, List<String> options) {
    private static final String TABLESPACES =
            "SELECT oid, pg_tablespace_location(oid) FROM pg_tablespace"
                    + " WHERE starts_with(pg_tablespace_location(oid), '/')";

    /**
     * Determines the layout, and changes nothing.
     *
     * @throws IOException if a clone cannot succeed, or would overwrite another server's files
     */
    static CloneLayout of(Instance instance, Session primary) throws IOException {
        Installation installation = instance.installation();
        // An interrupted clone may have moved the old data directory already.
        List<LinkedDirectory> own =
                new ArrayList<>(LinkedDirectory.of(installation, installation.data()));
        own.addAll(LinkedDirectory.of(installation, installation.sibling(Rebuild.OLD)));
        List<LinkedDirectory> directories = new ArrayList<>();
        List<String> options = new ArrayList<>();
        Optional<LinkedDirectory> wal = find(own, LinkedDirectory.WAL);
        if (wal.isPresent() && !wal.get().location().startsWith(installation.data())) {
            directories.add(wal.get());
            options.add("--waldir=" + wal.get().staging());
        }
        for (List<String> row : primary.rows(TABLESPACES)) {
            String link = LinkedDirectory.TABLESPACES + "/" + row.getFirst();
            Path source = Path.of(row.getLast());
            LinkedDirectory space =
                    find(own, link).orElse(new LinkedDirectory(installation, link, source));
            requireUsable(instance, space, own);
            directories.add(space);
            options.add(
                    "--tablespace-mapping=%s=%s"
                            .formatted(escaped(source), escaped(space.staging())));
        }
        return new CloneLayout(directories, options);
    }

    private static Optional<LinkedDirectory> find(List<LinkedDirectory> all, String link) {
        return all.stream().filter(each -> each.link().equals(link)).findFirst();
    }

    private static String escaped(Path directory) {
        return directory.toString().replace("=", "\\=");
    }

    private static void requireUsable(
            Instance instance, LinkedDirectory space, List<LinkedDirectory> own)
            throws IOException {
        if (!instance.installation().hasProgram("pg_basebackup")) {
            throw new IOException("cloning tablespaces needs pg_basebackup; install it");
        }
        if (space.location().startsWith(instance.installation().data())) {
            throw new IOException(
                    "the tablespace %s is inside the data directory, which a clone replaces; move it"
                            .formatted(space.location()));
        }
        boolean linked = own.stream().anyMatch(each -> each.location().equals(space.location()));
        if (!linked && !Files.exists(instance.incompleteMarker()) && !space.entries().isEmpty()) {
            throw new IOException(
                    "%s does not belong to this server, and the clone needs its place; move it away"
                            .formatted(space.entries().getFirst()));
        }
    }

    /** Fails unless there is room for a second copy of the local data and of its tablespaces. */
    void requireRoom(Installation installation) throws IOException, InterruptedException {
        List<Path> copied = new ArrayList<>(List.of(installation.data()));
        directories.stream()
                .filter(each -> !each.isWal())
                .map(LinkedDirectory::location)
                .forEach(copied::add);
        CloneChecks.requireRoom(installation.account(), copied, LinkedDirectory.WAL);
    }
}
