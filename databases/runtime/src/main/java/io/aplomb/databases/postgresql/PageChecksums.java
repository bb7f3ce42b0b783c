package io.aplomb.databases.postgresql;

import io.aplomb.databases.model.Verification.Finding;
import io.aplomb.databases.model.Verification.Kind;
import io.aplomb.databases.server.Environment;
import io.aplomb.databases.server.TableNames;
import io.aplomb.host.process.ProcessRunner;
import io.aplomb.host.process.SystemPrograms;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The check of the data checksums of a running server. A query does not read a page that is in the
 * server's buffers, but a base backup verifies every file, so one is made and discarded.
 */
record PageChecksums(Environment environment, Instance instance) {
    /** The first version that can discard a backup. */
    private static final int FIRST_VERSION = 15;

    private static final int MAX_OUTPUT_BYTES = 1 << 16;
    private static final long MIN_RATE_KIB = 32;
    private static final long MAX_RATE_KIB = 1 << 20;

    /** The file of a relation and the block in a warning, in any language. */
    private static final Pattern PAGE =
            Pattern.compile(
                    "\\./((?:base|global|pg_tblspc)/[\\w/]*?\\d+)(?:_[a-z]+)?(?:\\.\\d+)?[^\\w/.]\\D*(\\d+)");

    /** Returns a finding for each relation with a wrong checksum, or says why none is checked. */
    List<Finding> check(long bytesPerSecond) throws IOException, InterruptedException {
        try (Session session = instance.connect(Session.MONITOR, Session.TIMEOUT)) {
            if (!session.text("SHOW data_checksums").equals("on")) {
                return excluded("data_checksums is off");
            }
        }
        Installation installation = instance.installation();
        if (installation.version() < FIRST_VERSION || !installation.hasProgram("pg_basebackup")) {
            return excluded("that needs pg_basebackup " + FIRST_VERSION);
        }
        Set<String> pages = wrongPages(bytesPerSecond);
        if (!pages.isEmpty()) {
            // The backup can read a page while the server writes it.
            pages.retainAll(wrongPages(bytesPerSecond));
        }
        List<Finding> findings = new ArrayList<>();
        for (String file : pages.stream().map(page -> page.split(" ", 2)[0]).distinct().toList()) {
            findings.add(new Finding(Kind.DAMAGED, relation(file), "wrong checksum in " + file));
        }
        return findings;
    }

    private static List<Finding> excluded(String reason) {
        return List.of(new Finding(Kind.EXCLUDED, "", "the checksums of pages, because " + reason));
    }

    /** Returns the first few wrong pages of each file, as the path, a space and the block. */
    private Set<String> wrongPages(long bytesPerSecond) throws IOException, InterruptedException {
        Upstream self = Upstream.of(environment, environment.node());
        List<String> command =
                List.of(
                        instance.installation().program("pg_basebackup"),
                        "--dbname=" + self.connection(),
                        "--target=blackhole",
                        "--wal-method=none",
                        "--checkpoint=fast",
                        "--no-manifest",
                        "--no-estimate-size",
                        "--max-rate=%dk"
                                .formatted(
                                        Math.clamp(
                                                bytesPerSecond >> 10, MIN_RATE_KIB, MAX_RATE_KIB)));
        ProcessRunner.Result result =
                SystemPrograms.runner(instance.installation().account().command(command))
                        .addEnvironment(self.copyEnvironment())
                        .capture(MAX_OUTPUT_BYTES)
                        .run(SystemPrograms.LONG_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
        Set<String> pages = new TreeSet<>();
        for (String line : result.errors().lines().toList()) {
            Matcher page = PAGE.matcher(line);
            if (result.status() != 0 && page.find()) {
                pages.add(page.group(1) + " " + page.group(2));
            }
        }
        if (result.status() != 0 && pages.isEmpty()) {
            throw SystemPrograms.failure("pg_basebackup", result.status(), result.errors());
        }
        return pages;
    }

    /** Returns the name of the table or index in a file, or else the file. */
    private String relation(String file) throws IOException {
        for (String database : instance.databases()) {
            try (Session session = instance.connect(Session.MONITOR, database, Session.TIMEOUT)) {
                List<List<String>> rows =
                        session.rows(
                                "SELECT current_database(), nspname, relname FROM pg_class c JOIN"
                                        + " pg_namespace n ON n.oid = relnamespace WHERE pg_relation_filepath(c.oid) = "
                                        + Session.literal(file));
                if (!rows.isEmpty()) {
                    return TableNames.join(rows.getFirst());
                }
            }
        }
        return file;
    }
}
