package io.aplomb.platform.node;

import io.aplomb.host.account.SystemAccount;
import io.aplomb.host.file.FileTrees;
import io.aplomb.host.process.ProcessRunner;
import io.aplomb.linux.UserDatabase;
import io.aplomb.platform.compile.Build;
import io.aplomb.platform.compile.OwnDirectories;
import io.aplomb.platform.plan.WrittenFiles;
import io.aplomb.platform.release.Sealing;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The releases on this machine into which an application can write: the built ones that are older
 * than {@link Sealing}, the images of that time through their containers, and all those of an
 * application that runs as root.
 *
 * @param root the directory of the {@link Releases}
 */
record WritableReleases(Path root) {
    private static final int LIST_LIMIT_S = 120;

    /** Enough for the names of about 150,000 files. */
    private static final int LIST_BYTES = 8 << 20;

    WrittenFiles[] examine(ApplicationClient.WrittenQuery[] queries)
            throws IOException, InterruptedException {
        WrittenFiles[] answers = new WrittenFiles[queries.length];
        for (int i = 0; i < queries.length; i++) {
            answers[i] = examine(queries[i]);
        }
        return answers;
    }

    /** Examines the releases of an application, other than the one that is to run. */
    private WrittenFiles examine(ApplicationClient.WrittenQuery query)
            throws IOException, InterruptedException {
        OwnDirectories wanted = query.directories();
        // A machine that replaces a lost one is named by its instances before it has their account.
        if (SystemAccount.canSwitch() && UserDatabase.user(query.account()).isEmpty()) {
            return new WrittenFiles(wanted.application(), List.of(), 0, List.of(), Map.of());
        }
        SystemAccount account = SystemAccount.named(query.account());
        Map<String, String> links = new TreeMap<>();
        Map<Path, Boolean> isRunning = new TreeMap<>();
        for (Path digest : FileTrees.children(root)) {
            Path release = digest.resolve(wanted.application());
            if (release.toString().equals(wanted.release()) || !isBuilt(release)) {
                continue;
            }
            boolean running = query.running().contains(release.toString());
            if (running) {
                links.putAll(account.call(() -> otherLinks(release, wanted)));
            }
            if (isWritable(release) && owner(release).uid() == account.uid()) {
                isRunning.put(release, running);
            }
        }
        for (String directory : query.running()) {
            Path release = Path.of(directory);
            if (!directory.equals(wanted.release())
                    && isUnbuilt(release)
                    && owner(release).uid() == account.uid()) {
                isRunning.put(release, true);
            }
        }
        for (String directory : query.unpacked()) {
            if (account.call(() -> Files.exists(Path.of(directory, "META-INF/war-tracker")))) {
                // Tomcat uses it for as long as its instance names the archive itself.
                isRunning.put(
                        Path.of(directory),
                        query.running().stream()
                                .anyMatch(path -> Files.isRegularFile(Path.of(path))));
            }
        }
        List<String> releases = new ArrayList<>();
        List<String> names = new ArrayList<>();
        for (Map.Entry<Path, Boolean> each : isRunning.entrySet()) {
            List<String> written = list(each.getKey(), account, wanted.paths().shared());
            names.addAll(written);
            if (!written.isEmpty() || (each.getValue() && !wanted.paths().shared().isEmpty())) {
                releases.add(each.getKey().toString());
            }
        }
        // Another account cannot read these files, so they all need the confirmation.
        boolean canCopy = query.account().equals(wanted.account());
        List<String> unnamed =
                names.stream()
                        .filter(name ->
                                !wanted.paths().covers(name)
                                        || (!canCopy && wanted.paths().isShared(name)))
                        .toList();
        return new WrittenFiles(
                wanted.application(),
                canCopy ? releases : List.of(),
                unnamed.size(),
                examples(unnamed),
                links);
    }

    /** Returns the first name of each directory, those nearest to the top first. */
    private static List<String> examples(Collection<String> names) {
        Map<String, String> byDirectory = new TreeMap<>();
        for (String name : names) {
            List<String> parts = List.of(name.split("/", -1));
            int depth = Math.clamp(parts.size() - 1, 1, 3);
            byDirectory.merge(
                    String.join("/", parts.subList(0, depth)),
                    name,
                    (first, second) -> first.compareTo(second) < 0 ? first : second);
        }
        return byDirectory.values().stream()
                .limit(WrittenFiles.EXAMPLES)
                .map(LogLine::printable)
                .toList();
    }

    /** Returns the links at or below the shared directories that lead to other shared files. */
    private static Map<String, String> otherLinks(Path release, OwnDirectories wanted)
            throws IOException {
        Map<String, String> links = new TreeMap<>();
        for (String path : wanted.paths().shared()) {
            if (Files.exists(release.resolve(path))) {
                try (Stream<Path> all = Files.walk(release.resolve(path))) {
                    for (Path link :
                            all.filter(Files::isSymbolicLink).filter(Files::isDirectory).toList()) {
                        Path name = release.relativize(link);
                        Path target = link.toRealPath();
                        Path next = Path.of(wanted.files()).resolve(name);
                        if (!target.startsWith(release.toRealPath())
                                && !(Files.exists(next) && Files.isSameFile(next, target))
                                && !FileTrees.children(target).isEmpty()) {
                            links.put(
                                    LogLine.printable(name.toString()),
                                    LogLine.printable(target.toString()));
                        }
                    }
                }
            }
        }
        return links;
    }

    /**
     * Returns whether the directory of a digest holds written files that may exist nowhere else.
     */
    static boolean holdsWrittenFiles(Path digest) throws IOException, InterruptedException {
        for (Path release : FileTrees.children(digest)) {
            if ((isBuilt(release) ? isWritable(release) : isUnbuilt(release) && isRoots(digest))
                    && (has(release, OwnDirectories.LEFT)
                            || !list(release, owner(release), List.of()).isEmpty())) {
                return true;
            }
        }
        return false;
    }

    private static boolean isBuilt(Path release) {
        return Files.exists(release.resolveSibling(Build.MARKER))
                && Files.isDirectory(release)
                && !release.endsWith(Build.BROUGHT)
                && !release.toString().endsWith(Build.DEPENDENCIES);
    }

    /** Returns whether it is a directory as it was copied from the platform file's computer. */
    private static boolean isUnbuilt(Path release) {
        return Files.isDirectory(release, LinkOption.NOFOLLOW_LINKS)
                && Files.exists(Path.of(release.getParent() + ".manifest"));
    }

    /**
     * The copy for another account has that account's group, and root has written nothing there.
     */
    private static boolean isRoots(Path digest) throws IOException {
        return (int) Files.getAttribute(digest, "unix:gid") == SystemAccount.current().gid();
    }

    private static boolean isWritable(Path release) throws IOException {
        return Files.size(release.resolveSibling(Build.MARKER)) == 0;
    }

    private static boolean has(Path release, String name) throws IOException {
        return owner(release)
                .call(() -> Files.exists(release.resolve(name), LinkOption.NOFOLLOW_LINKS));
    }

    private static SystemAccount owner(Path release) throws IOException {
        return SystemAccount.withId((int) Files.getAttribute(release, "unix:uid"));
    }

    private static List<String> list(Path release, SystemAccount account, List<String> shared)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(account.commandPrefix());
        command.addAll(OwnDirectories.listing(release.toString(), shared));
        ProcessRunner.Result result =
                new ProcessRunner(command)
                        .directory("/")
                        .capture(LIST_BYTES)
                        .run(LIST_LIMIT_S, TimeUnit.SECONDS);
        if (result.status() != 0) {
            throw new IOException(
                    "cannot look for written files in %s: %s"
                            .formatted(release, result.errors().strip()));
        }
        List<String> names = new ArrayList<>(List.of(result.output().split("\0", 0)));
        if (result.output().getBytes(StandardCharsets.UTF_8).length >= LIST_BYTES) {
            // No key covers this name, so the plan needs the confirmation.
            names.add("(too many files to examine all; those of 'shared' are still copied)");
        }
        return result.output().isEmpty() ? List.of() : names;
    }
}
