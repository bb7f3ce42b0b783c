package io.aplomb.platform.drill.run;

import io.aplomb.databases.model.Verification;
import io.aplomb.host.command.CommandFailure;
import io.aplomb.host.time.Poll;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The comparisons of the servers' contents after a round, once the status has no problem. */
record CopyCheck(DrillSite site) {
    /** A replica that the status calls redundant applies its backlog within this time. */
    private static final Duration APPLY_LIMIT = Duration.ofSeconds(30);

    private static final long POLL_MS = 500;

    /**
     * Checks the status's claim that every write is on a replica. It reads each server as a client,
     * and relies on nothing that Aplomb reports.
     */
    List<String> acknowledgedRows(DrillTable table) throws InterruptedException {
        Poll poll = new Poll(APPLY_LIMIT, POLL_MS);
        List<String> found = missingRows(table);
        while (!found.isEmpty() && poll.pause()) {
            found = missingRows(table);
        }
        return found.stream().map(text -> "the status has no problem, but " + text).toList();
    }

    /**
     * Runs {@code db verify} on each set that has a replica, and returns what it has not found
     * equal.
     */
    List<String> differences() throws IOException, InterruptedException {
        List<String> found = new ArrayList<>();
        for (String set : site.sets()) {
            if (site.servers(set).size() == 1) {
                continue;
            }
            try {
                Verification result = site.cluster().databases().verify(set);
                if (result.verdict() != Verification.Verdict.EQUAL) {
                    found.add(
                            "db verify %s: %s"
                                    .formatted(
                                            set,
                                            result.text(set).strip().replaceAll("\\n *", "; ")));
                }
            } catch (CommandFailure refused) {
                throw new IOException(refused.reason(), refused);
            }
        }
        return found;
    }

    private List<String> missingRows(DrillTable table) {
        List<String> found = new ArrayList<>();
        for (String server : table.machines(site)) {
            try {
                long missing = table.ledger().missing(table.read(site, server));
                if (missing > 0) {
                    found.add(
                            "%s lacks %d acknowledged row(s) of %s"
                                    .formatted(server, missing, table.workload().table()));
                }
            } catch (IOException unreadable) {
                found.add("%s cannot read %s".formatted(server, unreadable.getMessage()));
            }
        }
        return found;
    }
}
