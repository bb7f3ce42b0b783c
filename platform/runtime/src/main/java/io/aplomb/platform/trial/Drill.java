package io.aplomb.platform.trial;

import io.aplomb.platform.apply.Applier;
import io.aplomb.platform.apply.Cluster;
import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.drill.Fault;
import io.aplomb.platform.drill.Report;
import io.aplomb.platform.drill.ReportText;
import io.aplomb.platform.model.Application;
import io.aplomb.platform.plan.Health;
import java.io.IOException;
import java.net.URI;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A drill of one site. It causes one event at a time, and only on a platform that has its full
 * redundancy.
 *
 * @param power empty on a real platform
 * @param out receives the lines of the progress
 */
public record Drill(Cluster cluster, Optional<Power> power, Desired desired, Consumer<String> out) {
    private static final Duration READY_LIMIT = Duration.ofSeconds(30);

    /**
     * Runs the drill. It ends early if the platform does not recover from an event.
     *
     * @param kinds the kinds of events to cause
     * @param skipped the instances and machines to leave alone
     * @param paths the pages to request; by default the first page of each application
     * @throws IOException if it cannot begin
     */
    public Report run(Set<Fault.Kind> kinds, List<String> skipped, List<String> paths)
            throws IOException, InterruptedException {
        List<RequestLoad.Page> pages = pages(paths);
        requireReady(pages);
        String startedAt = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
        List<String> notTried = new ArrayList<>();
        List<Fault> faults = select(kinds, skipped, notTried);
        Optional<DrillTable> table = createTable();
        List<Report.Trial> trials = new ArrayList<>();
        for (Fault fault : faults) {
            String number = "[%d/%d] ".formatted(trials.size() + 1, faults.size());
            Report.Trial trial = attempt(fault, pages, table, line -> out.accept(number + line));
            trials.add(trial);
            out.accept(Applier.INDENT + ReportText.line(trial));
            if (!trial.problem().isEmpty() && trials.size() < faults.size()) {
                notTried.add("the remaining %d event(s)".formatted(faults.size() - trials.size()));
                break;
            }
        }
        table.ifPresent(this::drop);
        return new Report(
                desired.platform().name(), startedAt, RequestLoad.SLOW_MS, trials, notTried);
    }

    private List<RequestLoad.Page> pages(List<String> paths) {
        List<RequestLoad.Page> pages = new ArrayList<>();
        for (Application each : desired.platform().applications()) {
            URI first = desired.url(each.routing().path() + "/");
            String host = each.routing().host().orElse(first.getAuthority());
            if (paths.isEmpty()) {
                pages.add(new RequestLoad.Page(first, host));
            }
            paths.stream()
                    .filter(path -> path.startsWith(each.routing().path() + "/"))
                    .forEach(path -> pages.add(new RequestLoad.Page(desired.url(path), host)));
        }
        return pages;
    }

    private void requireReady(List<RequestLoad.Page> pages)
            throws IOException, InterruptedException {
        if (pages.isEmpty()) {
            throw new IOException("no application has that page");
        }
        if (!Health.isActive(cluster.snapshot())) {
            throw new IOException(
                    "this site is on standby; to rehearse its takeover: aplomb site drill");
        }
        Optional<String> problem =
                cluster.poll(
                        READY_LIMIT,
                        () ->
                                Stream.concat(
                                                Health.problems(desired, cluster.snapshot())
                                                        .stream(),
                                                pages.stream()
                                                        .flatMap(
                                                                page ->
                                                                        RequestLoad.fetch(page)
                                                                                .map(
                                                                                        text ->
                                                                                                page
                                                                                                                .url()
                                                                                                        + ": "
                                                                                                        + text)
                                                                                .stream()))
                                        .findFirst());
        if (problem.isPresent()) {
            throw new IOException("the drill needs a healthy platform, but " + problem.get());
        }
    }

    private List<Fault> select(Set<Fault.Kind> kinds, List<String> skipped, List<String> notTried)
            throws IOException {
        List<Fault> faults = new ArrayList<>(Fault.all(desired));
        for (String name : skipped) {
            if (!faults.removeIf(each -> each.subject().equals(name))) {
                throw new IOException(
                        "there is no instance or machine '%s' to skip".formatted(name));
            }
            notTried.add("the loss of %s, as requested".formatted(name));
        }
        faults.stream()
                .map(Fault::kind)
                .distinct()
                .filter(kind -> !kinds.contains(kind))
                .forEach(
                        kind ->
                                notTried.add(
                                        "the events of the kind '%s', as requested"
                                                .formatted(kind.label())));
        faults.removeIf(each -> !kinds.contains(each.kind()));
        if (power.isEmpty() && faults.removeIf(each -> each.kind() == Fault.Kind.MACHINE)) {
            notTried.add("the loss of a machine, which only a lab can cause");
        }
        desired.platform().files().ifPresent(_ -> notTried.add("writes to the shared files"));
        desired.platform()
                .link()
                .ifPresent(_ -> notTried.add("the loss of the site; see aplomb site drill"));
        if (faults.isEmpty()) {
            throw new IOException("no such event applies to this platform");
        }
        return faults;
    }

    private Report.Trial attempt(
            Fault fault,
            List<RequestLoad.Page> pages,
            Optional<DrillTable> table,
            Consumer<String> announce)
            throws InterruptedException {
        Cluster observer =
                power.flatMap(
                                lab ->
                                        desired.platform().nodes().stream()
                                                .filter(each -> !each.equals(fault.subject()))
                                                .findFirst()
                                                .map(lab::cluster))
                        .orElse(cluster);
        try (Trial trial = new Trial(observer, desired, pages, table)) {
            return trial.run(fault, power, announce);
        } catch (IOException | SQLException failed) {
            String label = fault.kind().label();
            return new Report.Trial(
                    label,
                    (label + " " + fault.subject()).strip(),
                    new Report.Requests(0, 0, 0, 0, 0, ""),
                    Optional.empty(),
                    0,
                    "the drill could not measure it: " + failed.getMessage());
        }
    }

    private Optional<DrillTable> createTable() throws IOException {
        if (desired.platform().database().isEmpty()) {
            return Optional.empty();
        }
        DrillTable table = new DrillTable(desired.platform(), cluster.local().databasePassword());
        try {
            table.create(primary());
            return Optional.of(table);
        } catch (SQLException failed) {
            throw new IOException(
                    "cannot create the table aplomb_drill: " + failed.getMessage(), failed);
        }
    }

    private void drop(DrillTable table) {
        try {
            table.drop(primary());
        } catch (IOException | SQLException failed) {
            out.accept("Warning: the table aplomb_drill stays: " + failed.getMessage());
        }
    }

    private String primary() throws IOException {
        return Health.database(cluster.snapshot())
                .orElseThrow(() -> new IOException("there is no database"))
                .primary();
    }
}
