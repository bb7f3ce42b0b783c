package io.aplomb.databases.mysql;

import io.aplomb.api.platform.ServerProblems;
import io.aplomb.base.BundledText;
import io.aplomb.databases.model.ReplicaSet;
import io.aplomb.databases.mysql.Tables.Table;
import io.aplomb.databases.server.Account;
import io.aplomb.host.process.PipedProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A clone of a MariaDB primary by a copy of its files, which {@link MariadbDonor} sends. Where that
 * is impossible, the caller makes a {@link MariadbDump}. Not thread-safe.
 */
record MariadbClone(Instance instance, Upstream upstream) {
    private static final Logger LOG = LoggerFactory.getLogger(MariadbClone.class);

    /** The storage engines besides InnoDB whose rows mariadb-backup copies. */
    private static final Set<String> COPIED = Set.of("MyISAM", "Aria", "CSV", "ARCHIVE");

    /** mariadb-backup would block the commits until a slow link has taken the end of its copy. */
    private static final String OTHER_SITE = "it crosses the link between the sites";

    private static final String HAS_KEYS =
            "EXISTS (SELECT 1 FROM information_schema.plugins WHERE plugin_type = 'ENCRYPTION' AND plugin_status = 'ACTIVE')";

    /** Removes the files in which mariadb-backup describes the copy in the directory $0. */
    private static final String REMOVE_DESCRIPTIONS =
            BundledText.script(MariadbClone.class, "remove-descriptions.sh");

    /** Returns why the clones of some servers are always dumps, for the status. */
    static Optional<String> reasonForDumps(Instance instance, Session primary) throws IOException {
        return instance.environment().settings().remoteServers().isEmpty()
                ? lastingObstacle(instance, primary)
                : Optional.of(OTHER_SITE);
    }

    /**
     * Returns why every clone of a primary is a dump; nothing if its files can be copied.
     *
     * @param instance the local server, which may be that primary
     */
    private static Optional<String> lastingObstacle(Instance instance, Session primary)
            throws IOException {
        ReplicaSet set = instance.environment().set();
        if (set.blocksWithoutReplica() && set.members().size() <= 2) {
            // mariadb-backup waits for the commits, and these wait for the clone.
            return Optional.of("commits wait for the only replica");
        }
        List<Table> others =
                Tables.nontransactional(primary).stream()
                        .filter(table -> Tables.hasRows(table) && !COPIED.contains(table.engine()))
                        .toList();
        if (!others.isEmpty()) {
            return Optional.of("mariadb-backup cannot copy " + Tables.names(others));
        }
        return primary.holds(HAS_KEYS)
                ? Optional.of("the files may be encrypted with a key of the primary's machine")
                : Optional.empty();
    }

    /**
     * Fills an empty directory with a consistent copy of the primary's files.
     *
     * @return the copy's GTID position; nothing if the directory is empty, and a dump is to be made
     */
    Optional<String> copyTo(Path data, Session primary) throws IOException, InterruptedException {
        Optional<String> obstacle =
                instance.environment().set().find(upstream.node()).isEmpty()
                        ? Optional.of(OTHER_SITE)
                        : lastingObstacle(instance, primary);
        if (obstacle.isEmpty()
                && instance.environment().set().blocksWithoutReplica()
                && primary.status("Rpl_semi_sync_master_clients").equals("0")) {
            obstacle = Optional.of("commits wait for a replica");
        }
        if (obstacle.isPresent()) {
            requireExactDump(primary, obstacle.get());
            LOG.info("the clone is a dump, because {}", obstacle.get());
            return Optional.empty();
        }
        try {
            return Optional.of(copyFiles(data, primary));
        } catch (IOException failed) {
            LOG.warn("the files of {} cannot be copied: {}", upstream, failed.getMessage());
            requireExactDump(primary, String.valueOf(failed.getMessage()));
            Account account = instance.installation().account();
            account.removeDirectory(data, Instance.LONG_LIMIT);
            account.createDirectory(data);
            return Optional.empty();
        }
    }

    private String copyFiles(Path data, Session primary) throws IOException, InterruptedException {
        String server = primary.text("@@server_id");
        try (CopyStream stream = open(primary)) {
            receive(stream, data);
        }
        String position = position(data, server);
        MariadbBackupTool.prepare(instance.installation(), data, data);
        instance.installation().account().run("sh", "-ec", REMOVE_DESCRIPTIONS, data.toString());
        return position;
    }

    private CopyStream open(Session primary) throws IOException, InterruptedException {
        Installation installation = instance.installation();
        String own = MariadbBackupTool.series(installation);
        String theirs = SystemTables.series(primary.text("@@version"));
        if (!own.equals(theirs)) {
            throw new IOException(
                    "mariadb-backup %s cannot prepare the files of MariaDB %s"
                            .formatted(own, theirs));
        }
        return new CopyStream(instance.environment().requestCopy(upstream.node()));
    }

    /** Fails if a dump would lack rows, which the replica would then lose at its promotion. */
    private static void requireExactDump(Session primary, String reason) throws IOException {
        ServerProblems losses;
        try {
            losses = MariadbDump.losses(primary, reason);
        } catch (IOException primaryIsLost) {
            throw new IOException("the files cannot be copied: " + reason, primaryIsLost);
        }
        if (!losses.equals(ServerProblems.NONE)) {
            throw new IOException(losses.text());
        }
    }

    private void receive(CopyStream stream, Path data) throws IOException, InterruptedException {
        Installation installation = instance.installation();
        PipedProgram.run(
                "mbstream",
                installation.account().command(MariadbBackupTool.unpackCommand(installation, data)),
                process -> {
                    stream.receiveData(process.getOutputStream());
                    String problem = stream.receiveVerdict();
                    if (!problem.isEmpty()) {
                        throw new IOException(upstream + ": " + problem);
                    }
                    process.getOutputStream().close();
                });
    }

    /**
     * Has the primary translate the copy's place in its binary log. The GTIDs that mariadb-backup
     * records omit the transactions that the server logged under an earlier {@code server_id}.
     *
     * @param server the primary's {@code server_id} before the copy; each start changes it
     */
    private String position(Path data, String server) throws IOException {
        Account account = instance.installation().account();
        String[] place = MariadbBackupTool.recordedPosition(account, data).split("\\s+", -1);
        if (place.length < 2 || !place[1].matches("\\d{1,18}")) {
            throw new IOException("mariadb-backup has recorded no position in the binary log");
        }
        try (Session primary = upstream.connect()) {
            String position =
                    primary.text(
                            "IFNULL(BINLOG_GTID_POS(%s, %s), 'unknown')"
                                    .formatted(Session.literal(place[0]), place[1]));
            if (!primary.text("@@server_id").equals(server)) {
                throw new IOException("the primary has been restarted during the copy");
            }
            if (position.equals("unknown")) {
                throw new IOException("the primary no longer has the log that follows the copy");
            }
            return position;
        }
    }
}
