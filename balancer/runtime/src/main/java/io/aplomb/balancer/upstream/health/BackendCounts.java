package io.aplomb.balancer.upstream.health;

/**
 * Server and session counts of a backend after a state change, for the end of a log line.
 *
 * @param sessions sessions in progress on the server
 * @param requeued requests moved from or to the server's queue
 * @param queued requests still waiting for this server
 */
public record BackendCounts(int active, int backup, int sessions, int requeued, int queued) {

    private String servers(String state) {
        String onBackup = active == 0 && backup > 0 ? " Running on backup." : "";
        return ". %d active and %d backup servers %s.%s".formatted(active, backup, state, onBackup);
    }

    String left() {
        return servers("left")
                + " %d sessions active, %d requeued, %d remaining in queue."
                        .formatted(sessions, requeued, queued);
    }

    String online() {
        return servers("online")
                + " %d sessions requeued, %d total in queue.".formatted(requeued, queued);
    }
}
