package io.aplomb.sites.cli;

import io.aplomb.api.platform.SiteStatus.SiteCopy;
import io.aplomb.base.TextTable;
import io.aplomb.base.text.PartNames;
import io.aplomb.databases.admin.DrillServer;
import io.aplomb.host.command.CommandFailure;
import io.aplomb.host.process.ProcessRunner;
import io.aplomb.sites.model.Pairing;
import io.aplomb.sites.model.SiteOption;
import io.aplomb.sites.model.Step;
import io.aplomb.sites.node.Application;
import io.aplomb.sites.node.LocalItems;
import io.aplomb.sites.node.SiteDatabase;
import io.aplomb.sites.node.SitePlatform;
import io.aplomb.sites.node.SiteStatuses;
import io.aplomb.storage.mirror.node.SiteMirror;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** The subcommand that rehearses a takeover on copies of a standby site's data. Not thread-safe. */
final class Drill {

    private static final Duration START_LIMIT = Duration.ofMinutes(10);
    private static final long CHECK_LIMIT_S = 600;
    private static final int OUTPUT_BYTES = 4000;
    private static final String CONSTRAINT = "site-drill-";

    private final SiteCall call;
    private final Pairing site;
    private final LocalItems items;
    private final String resource;

    /**
     * The result of a drill.
     *
     * @param copies the lag of each item when it was copied
     * @param rpoMs the greatest of these lags
     * @param copyMs the time for the copies, which a real takeover does not need
     * @param rtoMs the time from then until the application served
     * @param applications the result for each of the platform's applications
     * @param check the output of the check
     */
    record Result(
            boolean passed,
            List<SiteCopy> copies,
            long rpoMs,
            long copyMs,
            long rtoMs,
            List<String> applications,
            String check) {}

    Drill(SiteCall call) throws CommandFailure, IOException, InterruptedException {
        this.call = call;
        this.site = call.pairing();
        this.items = call.items();
        this.resource = site.configuration().text(SiteOption.DRILL_RESOURCE);
    }

    int run() throws CommandFailure, IOException, InterruptedException {
        if (call.arguments().has("--end")) {
            checkResource();
            end();
            return 0;
        }
        Result result = rehearse(call.arguments().has("--keep"));
        call.print(result, text(result));
        return result.passed() ? 0 : 1;
    }

    private void checkResource() throws CommandFailure {
        if (!resource.isEmpty()
                && (items.application().find(resource).isEmpty()
                        || items.application().resources().contains(resource))) {
            throw CommandFailure.because(
                    "drill-resource must name a resource that does not follow the ticket");
        }
    }

    /**
     * Runs a drill, and records its result, also if it cannot be completed.
     *
     * @param keep whether the copies and their servers stay
     */
    Result rehearse(boolean keep) throws CommandFailure, IOException, InterruptedException {
        checkResource();
        if (site.step() != Step.STANDBY) {
            throw CommandFailure.because(
                    "a drill runs at the standby site; this one is " + site.step().label());
        }
        try {
            end();
            Result result = measure();
            String times =
                    "RPO %s, RTO %s".formatted(seconds(result.rpoMs()), seconds(result.rtoMs()));
            record(
                    result.passed(),
                    result.passed()
                            ? times
                            : String.join(
                                    "; ",
                                    result.applications().isEmpty()
                                            ? List.of(times)
                                            : result.applications()));
            return result;
        } catch (CommandFailure failed) {
            record(false, failed.reason());
            throw failed;
        } catch (IOException failed) {
            record(false, String.valueOf(failed.getMessage()));
            throw failed;
        } finally {
            if (keep) {
                call.progress("The copies stay until: aplomb site drill --end");
            } else {
                end();
            }
        }
    }

    /** A drill that a move has ended has no result. */
    private void record(boolean passed, String detail)
            throws CommandFailure, IOException, InterruptedException {
        String text = (passed ? "passed; " : "failed; ") + detail.lines().findFirst().orElse("");

        call.store()
                .commit(known ->
                        isMoving(known)
                                ? known
                                : known.withDrill(System.currentTimeMillis(), passed, text));
    }

    private Result measure() throws CommandFailure, IOException, InterruptedException {
        List<String> obstacles = call.sites().member().platformObstacles(site);
        if (!obstacles.isEmpty()) {
            throw CommandFailure.because(String.join("; ", obstacles));
        }
        List<SiteCopy> copies =
                call.sites().member().measureNow(site).stream()
                        .filter(SiteStatuses::isData)
                        .toList();
        for (SiteCopy each : copies) {
            if (each.lagMs() < 0) {
                throw CommandFailure.because("there is no complete copy of " + each.subject());
            }
        }
        long startNs = System.nanoTime();
        List<Start> starts = copy();
        long copiedNs = System.nanoTime();
        start(starts);
        SitePlatform.Checks applications = startApplications(starts);
        long servedNs = System.nanoTime();
        Optional<ProcessRunner.Result> check = check();
        requireStandby();
        return new Result(
                applications.passed() && check.stream().allMatch(each -> each.status() == 0),
                copies,
                copies.stream().mapToLong(SiteCopy::lagMs).max().orElse(0),
                TimeUnit.NANOSECONDS.toMillis(copiedNs - startNs),
                TimeUnit.NANOSECONDS.toMillis(servedNs - copiedNs),
                applications.results(),
                check.map(each -> each.output().strip()).orElse(""));
    }

    /** The administrator's own resource takes the place of the platform's applications. */
    private SitePlatform.Checks startApplications(List<Start> starts)
            throws CommandFailure, IOException, InterruptedException {
        if (!resource.isEmpty()) {
            return new SitePlatform.Checks(true, List.of());
        }
        SitePlatform platform = items.services().platform();
        for (String id :
                platform.addDrillResources(
                        starts.stream().collect(Collectors.toMap(Start::set, Start::node)),
                        site.configuration().text(SiteOption.DRILL_OUTGOING))) {
            call.progress("starting " + id);
            stopAtTakeover(id);
            call.resources().run("resource", "enable", id);
        }
        return platform.checkDrill();
    }

    private record Start(String set, DrillServer server, String node, String directory) {}

    /**
     * Copies the databases and directories for the drill. The directories are copied meanwhile, so
     * that they differ from the databases as in a takeover.
     */
    private List<Start> copy() throws CommandFailure, IOException, InterruptedException {
        FutureTask<List<String>> directories = new FutureTask<>(this::copyDirectories);
        Thread.ofVirtual().start(directories);
        try {
            List<Start> starts = new ArrayList<>();
            for (Map.Entry<String, SiteDatabase> each : items.databases().entrySet()) {
                String node =
                        each.getValue()
                                .best()
                                .orElseThrow(
                                        () -> new IOException(each.getKey() + " has gone offline"))
                                .member()
                                .node();
                call.progress(
                        "copying %s on %s"
                                .formatted(PartNames.of("database", each.getKey()), node));
                starts.add(
                        new Start(
                                each.getKey(),
                                server(each.getKey()),
                                node,
                                server(each.getKey()).copy(node)));
            }
            items.directories()
                    .keySet()
                    .forEach(name -> call.progress("copying directory " + name));
            directories.get().forEach(copy -> call.progress("a copy is in " + copy));
            return starts;
        } catch (ExecutionException failed) {
            throw new IOException(directories.exceptionNow().getMessage(), failed);
        } finally {
            directories.cancel(true);
        }
    }

    private List<String> copyDirectories() throws IOException, InterruptedException {
        List<String> copies = new ArrayList<>();
        for (SiteMirror each : items.directories().values()) {
            copies.addAll(each.copyForDrill());
        }
        return copies;
    }

    private void start(List<Start> starts)
            throws CommandFailure, IOException, InterruptedException {
        requireStandby();
        items.setTicket(Application.DRILL_TICKET, true);
        for (Start each : starts) {
            each.server().start(each.node(), each.directory());
            stopAtTakeover(each.server().resource());
            call.progress(
                    "a server on the copy listens on %s:%d"
                            .formatted(each.node(), each.server().port()));
        }
        if (!resource.isEmpty()) {
            stopAtTakeover(resource);
            call.resources().run("resource", "enable", resource);
            call.await(
                    START_LIMIT,
                    "the start of " + resource,
                    () -> {
                        requireStandby();
                        return items.application().serves(resource);
                    });
        }
    }

    private void stopAtTakeover(String id) throws CommandFailure, InterruptedException {
        call.resources()
                .run(
                        "constraint",
                        "ticket",
                        "add",
                        Application.DRILL_TICKET,
                        id,
                        "loss-policy=stop",
                        "id=" + CONSTRAINT + id);
    }

    private boolean isMoving(Pairing now) {
        return now.step() == Step.DRAINED || now.ticket().epoch() != site.ticket().epoch();
    }

    private void requireStandby() throws CommandFailure, IOException {
        if (isMoving(call.store().pairing())) {
            throw CommandFailure.because("the drill has ended, because the ticket is moving");
        }
    }

    private Optional<ProcessRunner.Result> check() throws IOException, InterruptedException {
        String command = site.configuration().text(SiteOption.DRILL_CHECK);
        if (command.isEmpty()) {
            return Optional.empty();
        }
        call.progress("running the check");
        return Optional.of(
                new ProcessRunner(List.of("/bin/sh", "-c", command))
                        .captureMerged(OUTPUT_BYTES)
                        .run(CHECK_LIMIT_S, TimeUnit.SECONDS));
    }

    /** Removes whatever a drill has left, also one that was interrupted. */
    void end() throws CommandFailure, IOException, InterruptedException {
        items.services().platform().removeDrillResources();
        if (items.application()
                .find(resource)
                .filter(each -> !Application.isDisabled(each))
                .isPresent()) {
            call.resources().runQuietly("resource", "disable", resource, "--wait");
        }
        if (items.application().hasConstraint(CONSTRAINT + resource)) {
            call.resources().run("constraint", "remove", CONSTRAINT + resource);
        }
        for (String name : items.databases().keySet()) {
            server(name).remove();
        }
        for (SiteMirror each : items.directories().values()) {
            each.removeDrillCopies();
        }
        items.setTicket(Application.DRILL_TICKET, false);
    }

    private DrillServer server(String name) throws CommandFailure, IOException {
        return new DrillServer(call.databases(), name);
    }

    private String text(Result result) {
        List<List<String>> rows = new ArrayList<>();
        boolean checked = !site.configuration().text(SiteOption.DRILL_CHECK).isEmpty();
        rows.add(List.of("Drill:", result.passed() ? "passed" : "FAILED"));
        rows.add(
                List.of(
                        "RPO:",
                        seconds(result.rpoMs())
                                + result.copies().stream()
                                        .map(each ->
                                                each.kind()
                                                        + " "
                                                        + each.name()
                                                        + " "
                                                        + each.lagText())
                                        .collect(Collectors.joining(", ", " (", ")"))));
        rows.add(
                List.of(
                        "RTO:",
                        seconds(result.rtoMs())
                                + (resource.isEmpty() && result.applications().isEmpty()
                                        ? ", without the application; set drill-resource"
                                        : ", without the entry point")));
        rows.add(List.of("Copies:", seconds(result.copyMs())));
        result.applications().forEach(text -> rows.add(List.of("Application:", text)));
        if (checked || result.applications().isEmpty()) {
            rows.add(
                    List.of(
                            "Check:",
                            checked
                                    ? String.join(" ", result.check().lines().toList())
                                    : "none; set drill-check"));
        }
        return TextTable.of(rows);
    }

    private static String seconds(long ms) {
        return String.format(Locale.ROOT, "%.1f s", ms / 1000.0);
    }
}
