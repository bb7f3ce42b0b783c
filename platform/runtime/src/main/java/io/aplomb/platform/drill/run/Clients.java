package io.aplomb.platform.drill.run;

import io.aplomb.platform.drill.Announcement;
import io.aplomb.platform.drill.Report;
import io.aplomb.sites.model.Takeover;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The HTTP, database and file clients of one trial. Not thread-safe. */
final class Clients implements AutoCloseable {
    /**
     * The work of the clients, which is the same in all trials of a drill.
     *
     * @param paths the pages to request; by default the first page of each application
     */
    record Work(
            List<String> paths,
            Optional<DrillData> table,
            Optional<DrillData> files,
            List<DrillData> valkeys) {
        Work(List<String> paths, Optional<DrillData> table, Optional<DrillData> files) {
            this(paths, table, files, List.of());
        }

        List<DrillData> data() {
            return Stream.concat(Stream.concat(table.stream(), files.stream()), valkeys.stream())
                    .toList();
        }
    }

    private final List<String> paths;
    private final AtomicReference<DrillSite> active;
    private final RequestLoad requests;
    private final Optional<WriteLoad> rows;
    private final Optional<WriteLoad> files;
    private final List<WriteLoad> valkeys;
    private Function<String, Optional<Announcement>> announcements = _ -> Optional.empty();

    /** Starts the clients at the first of the sites. */
    Clients(Work work, List<DrillSite> sites) {
        this(work, sites, false);
    }

    /** Starts the clients, whose {@link RequestLoad} can be steady. */
    Clients(Work work, List<DrillSite> sites, boolean isSteady) {
        AtomicReference<DrillSite> current = new AtomicReference<>(sites.getFirst());
        Supplier<DrillSite> site = () -> Objects.requireNonNull(current.get());
        this.paths = work.paths();
        this.active = current;
        this.requests = new RequestLoad(sites.getFirst().pages(paths), isSteady);
        this.rows = work.table().map(data -> new WriteLoad(data, sites, site));
        this.files = work.files().map(data -> new WriteLoad(data, sites, site));
        // Another site has no copy of Valkey's data.
        this.valkeys =
                sites.size() > 1
                        ? List.of()
                        : work.valkeys().stream()
                                .map(data -> new WriteLoad(data, sites, site))
                                .toList();
    }

    RequestLoad requests() {
        return requests;
    }

    /** Sends the clients to another site, as a change of the public name would. */
    void moveTo(DrillSite site) {
        active.set(site);
        requests.redirect(site.pages(paths));
    }

    /** Notes what a takeover that began at some time may have lost. */
    void noteTakeover(Takeover takeover, Instant began) {
        expect(kind -> Announcement.find(kind, takeover, began));
    }

    /** Notes what may have been lost, by {@link DrillData#kind}. */
    void expect(Function<String, Optional<Announcement>> announced) {
        announcements = announced;
    }

    private Stream<WriteLoad> writes() {
        return Stream.concat(Stream.concat(rows.stream(), files.stream()), valkeys.stream());
    }

    /** Returns what is not being served. */
    Optional<String> problem() {
        return requests.isServed()
                ? writes().flatMap(each -> each.problem().stream()).findFirst()
                : Optional.of("requests failed or were slow");
    }

    /**
     * Ends the clients, and returns the trial's result.
     *
     * @param problem what has not recovered, or empty
     */
    Report.Trial finish(
            String kind,
            String event,
            Optional<Report.Sessions> sessions,
            long recoveryMs,
            Optional<String> problem)
            throws InterruptedException {
        writes().forEach(WriteLoad::close);
        Report.Requests measured = requests.finish();
        List<String> problems = new ArrayList<>(problem.stream().toList());
        Optional<Report.Writes> rowWrites = finish(rows, problems);
        Optional<Report.Writes> fileWrites = finish(files, problems);
        List<Report.Writes> valkeyWrites = new ArrayList<>();
        for (WriteLoad load : valkeys) {
            finish(Optional.of(load), problems).ifPresent(valkeyWrites::add);
        }
        return new Report.Trial(
                kind,
                event,
                measured,
                rowWrites,
                fileWrites,
                valkeyWrites.stream().reduce(Report.Writes::plus),
                sessions,
                Optional.empty(),
                recoveryMs,
                String.join("; ", problems),
                List.of());
    }

    private Optional<Report.Writes> finish(Optional<WriteLoad> load, List<String> problems)
            throws InterruptedException {
        try {
            return load.isEmpty()
                    ? Optional.empty()
                    : Optional.of(load.get().finish(announcements));
        } catch (IOException unreadable) {
            problems.add("the writes could not be checked: " + unreadable.getMessage());
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        writes().forEach(WriteLoad::close);
        requests.close();
    }
}
