package io.aplomb.platform.cli;

import io.aplomb.base.command.Arguments;
import io.aplomb.host.rpc.Json;
import io.aplomb.platform.apply.DaemonCluster;
import io.aplomb.platform.apply.Source;
import io.aplomb.platform.drill.ServiceCheck;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.rehearsal.FrequentPages;
import io.aplomb.platform.rehearsal.Measurements;
import io.aplomb.platform.rehearsal.RehearsalReport;
import io.aplomb.platform.rehearsal.run.Rehearsal;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The options and the report of {@code aplomb apply --rehearse}, and its part on a node of the lab.
 * The two processes exchange files in the lab's directory. Immutable.
 *
 * @param named the pages that the user has named
 * @param json the file for the report
 */
public record RehearsalCommand(List<String> named, Duration lockLimit, Optional<Path> json) {
    private static final String REQUEST = "rehearsal-request.json";
    private static final String RESULT = "rehearsal-result.json";

    /** As long as a request of a drill may take. */
    private static final Duration LOCK_LIMIT = Duration.ofMillis(ServiceCheck.ANSWER_MS);

    /**
     * Reads the options.
     *
     * @throws IOException if one is not valid for the platform
     */
    public static RehearsalCommand of(Arguments command, Platform site) throws IOException {
        List<String> named = command.list(PlatformSpec.PAGE);
        for (String page : named) {
            if (!FrequentPages.isValid(page)) {
                throw new IOException(
                        "'%s' is not a page; write a path, such as /search?q=a, with %%2C for a comma"
                                .formatted(page));
            } else if (site.applications().stream()
                    .noneMatch(each -> (page + "/").startsWith(each.routing().path() + "/"))) {
                throw new IOException("no application has the page " + page);
            }
        }
        Optional<Path> json = command.value(PlatformSpec.JSON).map(Path::of);
        if (json.isPresent()) {
            FileTransfer.checkWritable(json.get());
            // A run that fails early must not leave the report of an earlier one.
            if (Files.isRegularFile(json.get(), LinkOption.NOFOLLOW_LINKS)) {
                Files.delete(json.get());
            }
        }
        return new RehearsalCommand(
                named, PlatformCommands.limit(command).orElse(LOCK_LIMIT), json);
    }

    /**
     * Leaves the work for a node of a lab.
     *
     * @param logged the most frequent pages, by application
     */
    public void request(Path lab, Map<String, List<String>> logged) throws IOException {
        Files.writeString(lab.resolve(REQUEST), Json.write(new Rehearsal.Pages(named, logged)));
    }

    /** Does that work, on the node. */
    static void perform(Path lab, DaemonCluster cluster, Source source, PrintStream out)
            throws IOException, InterruptedException {
        Rehearsal.Pages pages =
                Json.read(Files.readString(lab.resolve(REQUEST)), Rehearsal.Pages.class);
        Measurements measured =
                Rehearsal.prepare(
                                cluster,
                                source,
                                known -> PlatformCommands.compile(known, known.contents().main()),
                                out::println)
                        .run(pages);
        Files.writeString(lab.resolve(RESULT), Json.write(measured));
    }

    /** Returns the result of that work. */
    public static Measurements result(Path lab) throws IOException {
        return Json.read(Files.readString(lab.resolve(RESULT)), Measurements.class);
    }

    /** Prints a report, writes its JSON, and returns the exit code. */
    public int show(RehearsalReport report, PrintStream out) throws IOException {
        out.print("\n" + report.text());
        if (json.isPresent()) {
            Files.writeString(json.get(), Json.write(report) + "\n");
        }
        return report.passed() ? 0 : 1;
    }
}
