package io.aplomb.databases.postgresql;

import io.aplomb.databases.model.Engine;
import io.aplomb.databases.model.KnownVersions;
import io.aplomb.databases.model.Option;
import io.aplomb.databases.server.Environment;
import io.aplomb.databases.server.Upgrader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The search for what prevents the upgrade of one server, or would be lost in it without an error
 * from pg_upgrade.
 *
 * @param target the installation of the new version
 */
record UpgradeChecks(Environment environment, Instance instance, Installation target) {
    /** The replication slots that Aplomb does not manage, as the end of a query. */
    static final String FOREIGN_SLOTS =
            """
            FROM pg_replication_slots
            WHERE NOT temporary AND (slot_type = 'logical' OR slot_name !~ '^(%s|%s)')
            """
                    .formatted(Upstream.SLOT_PREFIX, WalArchive.SLOT_PREFIX);

    /** The primary holds the copy for the check, and its upgraded version. */
    private static final int COPIES_ON_PRIMARY = 2;

    /** The room for the log of a new cluster. */
    private static final long RESERVE_BYTES = 256 << 20;

    Upgrader.Findings run() throws IOException {
        Installation current = instance.installation();
        List<String> obstacles = new ArrayList<>();
        if (target.version() <= current.version()) {
            obstacles.add(
                    "it runs version %d, and %d is not newer"
                            .formatted(current.version(), target.version()));
        } else {
            checkFiles(current, obstacles);
        }
        KnownVersions.tooNew(Engine.POSTGRESQL, Integer.toString(target.version()))
                .ifPresent(obstacles::add);
        long sizeBytes;
        try (Session session = instance.connect(Session.MONITOR, Duration.ofMinutes(1))) {
            sizeBytes =
                    Long.parseLong(
                            session.text("SELECT sum(pg_database_size(oid)) FROM pg_database"));
            checkReplication(session, obstacles);
        }
        checkSpace(sizeBytes, obstacles);
        Path kept = new VersionDirectories(environment, current).kept(current.version());
        if (Files.exists(kept)) {
            obstacles.add("%s exists; move it away".formatted(kept));
        }
        return new Upgrader.Findings(current.version(), sizeBytes, kept.toString(), obstacles);
    }

    private void checkFiles(Installation current, List<String> obstacles) throws IOException {
        for (Installation each : List.of(current, target)) {
            Stream.of("pg_upgrade", "pg_basebackup")
                    .filter(name -> !each.hasProgram(name))
                    .forEach(name -> obstacles.add("there is no program " + each.program(name)));
        }
        boolean moves = !target.data().equals(current.data());
        boolean external = !target.configuration().startsWith(target.data());
        if (external && (!moves || environment.path(Option.CONFIGURATION_FILE).isPresent())) {
            obstacles.add(
                    "both versions would use %s, which is not supported"
                            .formatted(target.configuration()));
        } else if (external) {
            obstacles.add(
                    "the package has created a cluster in %s; if you do not use it: pg_dropcluster --stop %d main"
                            .formatted(target.data(), target.version()));
        } else if (moves && Files.exists(target.data())) {
            obstacles.add("%s exists; move it away".formatted(target.data()));
        }
        if (instance.data().hasTablespaces()) {
            obstacles.add("it has tablespaces, which the check on a copy would overwrite");
        }
        if (Files.isSymbolicLink(current.data())
                || Files.isSymbolicLink(instance.data().resolve("pg_wal"))) {
            obstacles.add(
                    "its data directory or pg_wal is a symbolic link, which the new version would lack");
        }
    }

    private static void checkReplication(Session session, List<String> obstacles)
            throws IOException {
        String slots = session.text("SELECT string_agg(slot_name, ', ') " + FOREIGN_SLOTS);
        if (!slots.isEmpty()) {
            obstacles.add(
                    "the replication slots %s would be lost; drop them first".formatted(slots));
        }
        String subscriptions =
                session.text("SELECT string_agg(subname, ', ') FROM pg_subscription");
        if (!subscriptions.isEmpty()) {
            obstacles.add(
                    "the subscriptions %s could lose their positions; drop them first"
                            .formatted(subscriptions));
        }
    }

    private void checkSpace(long sizeBytes, List<String> obstacles) {
        int copies = environment.set().primary().equals(environment.node()) ? COPIES_ON_PRIMARY : 1;
        long neededBytes = copies * sizeBytes + RESERVE_BYTES;
        Path existing =
                Stream.iterate(target.data(), Path::getParent)
                        .filter(Files::exists)
                        .findFirst()
                        .orElseThrow();
        long freeBytes = existing.toFile().getUsableSpace();
        if (freeBytes < neededBytes) {
            obstacles.add(
                    "%s has %d MiB free, and needs %d"
                            .formatted(existing, freeBytes >> 20, neededBytes >> 20));
        }
    }
}
