package io.aplomb.platform.cli;

import io.aplomb.host.account.SystemAccount;
import io.aplomb.host.process.ProcessRunner;
import io.aplomb.host.process.SystemPrograms;
import io.aplomb.host.rpc.Json;
import io.aplomb.platform.apply.Source;
import io.aplomb.platform.model.Application;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** The Git commits of the applications' files. */
final class Commits {
    /** The variable that carries them through {@code ssh}, since a bundle has no repository. */
    static final String VARIABLE = "APLOMB_COMMITS";

    private static final int LIMIT_S = 10;
    private static final int MAX_CHARS = 72;
    private static final int OUTPUT_BYTES = 4096;

    /** Prints the commit, with a plus sign if tracked files differ from it. */
    private static final String DESCRIBE =
            "[ -n \"$(git ls-files . | head -n 1)\" ] && git diff --quiet HEAD -- . && plus= || plus=+;"
                    + " git log -1 --abbrev=12 --format=\"%h$plus %s\"";

    private record Known(Map<String, String> byApplication) {}

    private Commits() {}

    /** Returns a line for each application whose files are in a repository, by name. */
    static Map<String, String> of(Source source, Map<String, String> environment)
            throws IOException, InterruptedException {
        if (environment.containsKey(VARIABLE)) {
            return Json.read(environment.get(VARIABLE), Known.class).byApplication();
        }
        Map<String, String> commits = new TreeMap<>();
        for (Application application : source.contents().main().applications()) {
            List<String> names = application.program().localPaths();
            Path path =
                    names.isEmpty()
                            ? source.file()
                            : Objects.requireNonNull(source.paths().get(names.getLast()));
            describe(Files.isDirectory(path) ? path : Objects.requireNonNull(path.getParent()))
                    .ifPresent(line -> commits.put(application.name(), line));
        }
        return commits;
    }

    /** Returns the value of the {@link #VARIABLE}. */
    static String encode(Map<String, String> commits) {
        return Json.write(new Known(commits));
    }

    /** A repository's configuration can run programs, so Git runs as the directory's owner. */
    private static Optional<String> describe(Path directory)
            throws IOException, InterruptedException {
        Path top = directory;
        while (top != null && !Files.exists(top.resolve(".git"))) {
            top = top.getParent();
        }
        if (top == null) {
            return Optional.empty();
        }
        List<String> command =
                new ArrayList<>(SystemAccount.controlling(top.resolve(".git")).commandPrefix());
        command.addAll(
                List.of("/bin/sh", "-c", "cd \"$0\" || exit; " + DESCRIBE, directory.toString()));
        ProcessRunner.Result result =
                SystemPrograms.runner(command)
                        .addEnvironment(Map.of("GIT_OPTIONAL_LOCKS", "0"))
                        .capture(OUTPUT_BYTES)
                        .run(LIMIT_S, TimeUnit.SECONDS);
        String line = result.output().strip().replaceAll("\\p{Cntrl}", " ");
        return result.status() == 0
                ? Optional.of(line.substring(0, Math.min(line.length(), MAX_CHARS)))
                : Optional.empty();
    }
}
