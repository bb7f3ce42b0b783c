package io.aplomb.sites.cli;

import io.aplomb.api.platform.SiteStatus;
import io.aplomb.cluster.cli.Arguments;
import io.aplomb.cluster.cli.CommandFailure;
import io.aplomb.cluster.cli.ResourceSetup;
import io.aplomb.cluster.cli.Subcommands;
import io.aplomb.cluster.cli.ToolCall;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.host.control.PlatformJson;
import io.aplomb.sites.model.Configuration;
import io.aplomb.sites.model.Pairing;
import io.aplomb.sites.model.SiteEvent;
import io.aplomb.sites.node.LocalItems;
import io.aplomb.sites.node.Report;
import io.aplomb.sites.node.SiteStore;
import io.aplomb.sites.node.Sites;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** One run of a subcommand of {@code aplomb site}. Not thread-safe. */
record SiteCall(ToolCall call, Arguments arguments, Sites sites, ResourceSetup resources) {

    private static final int POLL_MS = 50;
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(1);

    /** Several exchanges, and the time for which a node tries to reach a machine that is down. */
    static final Duration CONTACT_LIMIT = Duration.ofSeconds(30);

    /** A condition that may have to ask a node. */
    interface Condition {
        boolean holds() throws CommandFailure, IOException;
    }

    String operand(int index) {
        return arguments.operands().get(index);
    }

    ClusterNode node() throws CommandFailure {
        return call.cluster().node();
    }

    SiteStore store() throws CommandFailure {
        return new SiteStore(node());
    }

    /** Returns the state, after this node has caught up with the cluster. */
    Pairing pairing() throws CommandFailure, IOException, InterruptedException {
        ClusterState _ = call.cluster().committedState();
        return store().pairing();
    }

    LocalItems items() throws CommandFailure, IOException {
        return sites.member().items(store().pairing());
    }

    /** Commits a change of the settings, with an entry in the history. */
    void configure(UnaryOperator<Configuration> change, String description)
            throws CommandFailure, IOException, InterruptedException {
        Pairing _ =
                store().commit(
                                known ->
                                        known.with(change.apply(known.configuration()))
                                                .withEvent(
                                                        System.currentTimeMillis(),
                                                        SiteEvent.Kind.CONFIGURED,
                                                        description));
    }

    /** Prints a line of progress, on standard error. */
    void progress(String line) {
        call.warn(List.of(line));
    }

    /** Prints a value as JSON, or else a text, and returns the exit code 0. */
    int print(Object value, String text) {
        call.print(arguments.has(Subcommands.JSON) ? PlatformJson.write(value) + "\n" : text);
        return 0;
    }

    /** Prints the status, and returns the exit code 0. */
    int finish() throws IOException {
        SiteStatus status = sites.status();
        return print(status, StatusCommands.text(status));
    }

    /** Waits for a condition, and prints the steps of the sites as they change. */
    void await(Duration limit, String description, Condition condition)
            throws CommandFailure, IOException, InterruptedException {
        long startNs = System.nanoTime();
        long reportedNs = startNs;
        String reported = "";
        while (!condition.holds()) {
            Thread.sleep(POLL_MS);
            if (System.nanoTime() - startNs > limit.toNanos()) {
                throw CommandFailure.because(
                        "waited %d s for %s".formatted(limit.toSeconds(), description),
                        "  the cluster keeps trying; see: aplomb site status");
            }
            if (System.nanoTime() - reportedNs > PROGRESS_INTERVAL.toNanos()) {
                String steps = steps();
                if (!steps.equals(reported)) {
                    progress("waiting for %s%s".formatted(description, steps));
                }
                reported = steps;
                reportedNs = System.nanoTime();
            }
        }
    }

    private String steps() {
        try {
            SiteStatus status = sites.status();
            return ": %s is %s, %s is %s"
                            .formatted(
                                    status.name(),
                                    status.step(),
                                    status.peer(),
                                    status.currentPeerStep())
                    + status.problems().stream().findFirst().map(each -> "; " + each).orElse("");
        } catch (IOException _) {
            return "";
        }
    }

    /** Waits for a report of the other site that satisfies a condition. */
    Report awaitReport(String description, Predicate<Report> condition)
            throws CommandFailure, IOException, InterruptedException {
        AtomicReference<Optional<Report>> found = new AtomicReference<>(Optional.empty());
        await(
                CONTACT_LIMIT,
                description,
                () -> {
                    found.set(sites.member().recentReport().filter(condition));
                    return found.get().isPresent();
                });
        return found.get().orElseThrow();
    }
}
