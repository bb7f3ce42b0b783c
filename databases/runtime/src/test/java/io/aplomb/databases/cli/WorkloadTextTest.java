package io.aplomb.databases.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.api.platform.DatabaseWorkload;
import io.aplomb.api.platform.DatabaseWorkload.ClientSession;
import io.aplomb.api.platform.DatabaseWorkload.LockWait;
import io.aplomb.api.platform.DatabaseWorkload.StatementStatistics;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the output of {@code db top}. */
final class WorkloadTextTest {
    @Test
    void text_hasTheMeans_andNoStringConstant() {
        StatementStatistics slow =
                new StatementStatistics(
                        "shop", 4, 50_000, "SELECT *\n\tFROM \u001borders WHERE id = $1");
        StatementStatistics often = new StatementStatistics("shop", 2_000, 500, "SELECT $1");
        LockWait wait =
                new LockWait(
                        "shop",
                        7_900,
                        new ClientSession(12, "shop", false, "ALTER TABLE users ADD age int"),
                        List.of(
                                new ClientSession(
                                        9, "shop", true, "UPDATE users SET password = 'hunter2'")));

        assertThat(
                        WorkloadText.of(
                                new DatabaseWorkload(
                                        "n1", List.of(slow), List.of(often), List.of(wait), "")))
                .isEqualTo(
                        """
                        Slowest statements on n1:
                          MEAN  CALLS  TOTAL  DATABASE  STATEMENT
                          12 s  4      50 s   shop      SELECT * FROM orders WHERE id = $1

                        Most frequent statements:
                          MEAN    CALLS  TOTAL     DATABASE  STATEMENT
                          0.3 ms  2000   500.0 ms  shop      SELECT $1

                        Waiting for locks on n1:
                          for 7 s in shop: session 12 of shop: ALTER TABLE users ADD age int
                            blocked by session 9 of shop, idle after: UPDATE users SET password = ...
                        """);
    }
}
