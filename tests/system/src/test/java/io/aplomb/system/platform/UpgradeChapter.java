package io.aplomb.system.platform;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.platform.drill.Report;
import io.aplomb.testkit.NewPostgresql;
import java.util.List;

/** The chapter of {@link FirstYearSoak} that upgrades PostgreSQL on node1 and node2. */
record UpgradeChapter(PlatformLab lab) {
    private static final List<String> SERVERS = List.of("node1", "node2");

    /** The time for which a balancer holds a new connection. */
    private static final long HOLD_MS = 30_000;

    private static final String THROUGH_BALANCER =
            "aplomb app run web -- sh -c 'psql \"$DATABASE_URL\" -XAtc \"SELECT version()\"'";

    /** Runs the guide's three commands. */
    void run(String check, String upgrade, String confirm) throws Exception {
        // The rebuild will make a database server of the witness's computer.
        for (String each : List.of("node1", "node2", "node3")) {
            lab.must(lab.on(each, NewPostgresql.installation()));
        }
        Report.Trial checked =
                lab.ledger()
                        .underLoad(
                                "the check of the upgrade",
                                "node1",
                                () -> {
                                    lab.killAt("node1", check, "running pg_upgrade");
                                    assertThat(lab.must(lab.on("node1", check)))
                                            .contains("The pause will last");
                                });
        assertThat(checked.requests().failed()).as(checked.requests().firstFailure()).isZero();
        assertVersion(15);

        Report.Trial upgraded =
                lab.ledger()
                        .underLoad(
                                "the upgrade",
                                "node1",
                                () -> {
                                    lab.killAt("node1", upgrade, "the pause has begun");
                                    assertThat(lab.must(lab.on("node1", THROUGH_BALANCER)))
                                            .as("a connection that was opened in the pause")
                                            .contains("PostgreSQL 18.");
                                    lab.must(lab.on("node1", upgrade));
                                    lab.must(lab.on("node1", confirm));
                                });
        if (upgraded.writes().orElseThrow().pauseMs() < HOLD_MS) {
            assertThat(upgraded.requests().failed())
                    .as(upgraded.requests().firstFailure())
                    .isZero();
        }
        assertVersion(18);
    }

    private void assertVersion(int version) throws Exception {
        for (String each : SERVERS) {
            String query =
                    "cd /; runuser -u postgres -- psql -h /run/postgresql -XAtc 'SHOW server_version'";
            assertThat(lab.must(lab.on(each, query))).startsWith(version + ".");
        }
    }
}
