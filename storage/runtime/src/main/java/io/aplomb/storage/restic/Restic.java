package io.aplomb.storage.restic;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import io.aplomb.base.BundledText;
import io.aplomb.base.text.Amounts;
import io.aplomb.host.process.ProcessRunner;
import io.aplomb.host.process.SystemPrograms;
import io.aplomb.storage.backup.RepositoryLock;
import io.aplomb.storage.backup.Snapshot;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The commands of restic on one repository. The password and the credentials are passed in the
 * environment or in a private file. Only {@link #progress} and {@link #repeatedError} are
 * thread-safe.
 *
 * <p>Reading takes no lock, so the lock of a lost cluster cannot prevent a restore, and a
 * repository may be read-only. The caller must keep its own removals from running meanwhile.
 */
public final class Restic implements AutoCloseable {
    /** The limit of a command that transfers little data. */
    private static final Duration SHORT_LIMIT = Duration.ofMinutes(15);

    /** The time in which a server must answer the first request; see {@link #contact}. */
    private static final Duration CONTACT_LIMIT = Duration.ofSeconds(30);

    private static final int MAX_OUTPUT_BYTES = 256 << 20;
    private static final int TAIL_BYTES = 8192;
    private static final int SNAPSHOT_BATCH = 2000;

    /** The name of the only file in a snapshot of a text. */
    private static final String TEXT_FILE = "content";

    /**
     * Connects two programs. The first argument is the directory for the output, and the second is
     * the length of the first command. It prints the exit status of each.
     */
    private static final String PIPELINE = BundledText.script(Restic.class, "pipeline.sh");

    /** The exit status with which restic has written a snapshot that lacks some files. */
    private static final int INCOMPLETE = 3;

    /** The minor version since which restic can extract sparse files, and omit its scan. */
    private static final int SPARSE_VERSION = 15;

    /**
     * Runs a program to which the kernel shows no extended attribute of the class "trusted"
     * (xattr(7)). Gluster keeps its own there.
     */
    static final List<String> WITHOUT_TRUSTED =
            List.of("setpriv", "--bounding-set=-sys_admin", "--inh-caps=-sys_admin", "--");

    private final String program;
    private final RepositoryAccess access;
    private final ScratchDirectory files;
    private final Map<String, String> environment = new HashMap<>(SystemPrograms.ENVIRONMENT);
    private final List<String> options = new ArrayList<>();
    private Duration contactLimit = CONTACT_LIMIT;

    /** Whether the server has answered, so that the next command needs no {@link #contact}. */
    private boolean contacted;

    /** Whether the files with the errors are those of a command that is still running. */
    private volatile boolean running;

    /**
     * A snapshot that has been written.
     *
     * @param snapshot its short identifier
     * @param vanishedFiles the number of files that were removed before they could be read
     */
    public record Stored(String snapshot, long files, long bytes, long vanishedFiles) {}

    private Restic(String program, RepositoryAccess access, ScratchDirectory files) {
        this.program = program;
        this.access = access;
        this.files = files;
        environment.putAll(access.environment());
        environment.put("RESTIC_PROGRESS_FPS", "0.5");
        options.addAll(access.options());
    }

    /**
     * Prepares the commands, without contacting the repository.
     *
     * @param run a private directory for temporary files
     * @param cache a private directory for restic's copy of the index
     */
    public static Restic open(Repository repository, Path run, Path cache)
            throws IOException, InterruptedException {
        return open(SystemPrograms.find("restic", "restic").toString(), repository, run, cache);
    }

    static Restic open(String program, Repository repository, Path run, Path cache)
            throws IOException, InterruptedException {
        ScratchDirectory files = ScratchDirectory.create(run, UUID.randomUUID().toString());
        try {
            Restic restic =
                    new Restic(program, new RepositoryAccess(repository, files.path()), files);
            restic.environment.put("RESTIC_PASSWORD", repository.password());
            restic.useCache(cache);
            return restic;
        } catch (IOException | InterruptedException failed) {
            files.close();
            throw failed;
        }
    }

    /**
     * Sets the private directory in which restic keeps copies of the index and of the directories.
     */
    public void useCache(Path cache) {
        environment.put("RESTIC_CACHE_DIR", cache.toString());
    }

    /** Limits the transfers of the following commands, in each direction, in KiB per second. */
    public void limit(int rateKib) {
        options.addAll(List.of("--limit-upload=" + rateKib, "--limit-download=" + rateKib));
    }

    /** Replaces {@link #CONTACT_LIMIT}. */
    void limitContact(Duration limit) {
        contactLimit = limit;
    }

    Path file(String name) {
        return files.path().resolve(name);
    }

    /** Creates the repository. */
    public void create() throws IOException, InterruptedException {
        // The bucket need not exist yet, and restic does not repeat this command's first request.
        contacted = true;
        query("", "init");
    }

    /** Returns the keys of the SSH server, including one that was just accepted; else nothing. */
    public String knownHosts() throws IOException {
        return access.knownHosts();
    }

    /** Requires the repository to exist and the password to open it. */
    public void probe() throws IOException, InterruptedException {
        contacted = false;
        query("", "cat", "config", "--no-lock");
    }

    /**
     * Fails if the server does not let restic find the repository in time. Since version 0.18,
     * restic repeats its first request for 15 minutes, even if the address or the key is wrong.
     *
     * <p>This command has no password, so it ends after that request, without the half second that
     * the key takes. Its status does not matter: an error that ends it ends the next command too.
     */
    private void contact() throws IOException, InterruptedException {
        if (contacted || !access.usesHttp()) {
            return;
        }
        ProcessRunner.Result result =
                SystemPrograms.runner(command("cat", "config", "--no-lock"))
                        .addEnvironment(access.environment())
                        .capture(TAIL_BYTES)
                        .run(contactLimit.toMillis(), TimeUnit.MILLISECONDS);
        if (result.timedOut()) {
            throw new IOException(
                    "cannot open the repository within %d s: %s"
                            .formatted(
                                    contactLimit.toSeconds(),
                                    ResticErrors.repeated(result.errors())
                                            .orElse("its server does not answer")));
        }
        contacted = true;
    }

    /** Work with a repository. */
    public interface Work<T> {
        T run() throws IOException, InterruptedException;
    }

    /**
     * Carries out a reading, and repeats it once if it seems to have met damage. restic fails in
     * the same way after a fault of the network, and the search for damage downloads everything.
     *
     * @throws DamageException only if the reading has failed twice, and the repository has answered
     *     after each failure
     */
    public <T> T confirmingDamage(Work<T> reading) throws IOException, InterruptedException {
        try {
            return reading.run();
        } catch (DamageException _) {
            probe();
        }
        try {
            return reading.run();
        } catch (DamageException confirmed) {
            probe();
            throw confirmed;
        }
    }

    /**
     * A directory to back up.
     *
     * @param inside the beginning of a command line that runs a program in it
     * @param excluded restic's patterns of the files to leave out
     * @param isBrick whether it is a brick of GlusterFS, whose own files and attributes are left
     *     out
     */
    public record Tree(Path path, List<String> inside, List<String> excluded, boolean isBrick) {}

    /** Prepares the backup of a directory, which must exist. */
    public Tree tree(GuardedDirectory directory, List<String> excluded)
            throws IOException, InterruptedException {
        return new Tree(directory.path(), inside(directory), excluded, false);
    }

    /**
     * Like {@link #tree}, for a brick; empty if its file system cannot hide Gluster's attributes.
     */
    public Optional<Tree> brick(GuardedDirectory directory)
            throws IOException, InterruptedException {
        List<String> inside = inside(directory);
        List<String> prefix = Stream.concat(inside.stream(), WITHOUT_TRUSTED.stream()).toList();
        if (!SystemPrograms.run(prefix, "getfattr", "--match=^trusted[.]", ".").isBlank()) {
            return Optional.empty();
        }
        String top = literal(directory.path().toString());
        List<String> excluded =
                Supplement.GLUSTER_NAMES.stream().map(name -> top + "/" + name).toList();
        return Optional.of(new Tree(directory.path(), inside, excluded, true));
    }

    private List<String> inside(GuardedDirectory directory)
            throws IOException, InterruptedException {
        return directory.isExposed()
                ? directory.entered(Files.createDirectories(file("source")))
                : List.of("env", "--chdir=" + directory.path());
    }

    /**
     * Stores the contents of a directory, without the file systems that are mounted below it. Fails
     * if a file cannot be read, unless it has vanished.
     *
     * @param parent the snapshot whose unchanged files are not read again; empty to read all
     */
    public Stored storeDirectory(Tree tree, Optional<String> parent, Map<String, String> tags)
            throws IOException, InterruptedException {
        // By itself, restic would consider only the snapshots that this machine has made.
        List<String> arguments =
                new ArrayList<>(List.of(parent.map(id -> "--parent=" + id).orElse("--force")));
        // Gluster serves all of a brick, even if an overlay gives its files another device.
        if (!tree.isBrick()) {
            arguments.add("--one-file-system");
        }
        if (parent.isPresent() && minorVersion() >= SPARSE_VERSION) {
            // The scan only estimates the size, which the parent has too.
            arguments.add("--no-scan");
        }
        tree.excluded().forEach(each -> arguments.add("--exclude=" + each));
        arguments.add(".");
        List<String> command = backup(tags, arguments);
        if (tree.isBrick()) {
            command.addAll(command.indexOf(program), WITHOUT_TRUSTED);
        }
        command.addAll(0, tree.inside());
        SkippedFiles skipped = new SkippedFiles(tree.path(), System.currentTimeMillis());
        List<Integer> statuses = statuses(List.of("true"), command, Map.of());
        if (statuses.getLast() != INCOMPLETE) {
            requireSuccess(statuses, List.of("true"), command);
            return summary(tail("output"));
        }
        try (BufferedReader errors =
                new BufferedReader(
                        new InputStreamReader(
                                Files.newInputStream(file("errors.1")), StandardCharsets.UTF_8))) {
            long vanished = skipped.countVanished(errors);
            Stored stored = summary(tail("output"));
            return new Stored(stored.snapshot(), stored.files(), stored.bytes(), vanished);
        }
    }

    /**
     * Stores all contents of a directory that does not change. Unlike {@link #storeDirectory}, it
     * ignores devices: in an overlay file system, a file can have another one than its directory.
     */
    public Stored storeWhole(GuardedDirectory directory, Map<String, String> tags)
            throws IOException, InterruptedException {
        List<String> command = backup(tags, List.of("--force", "."));
        command.addAll(0, inside(directory));
        run(command);
        return summary(tail("output"));
    }

    /** Stores files under their absolute paths, which root alone must control. */
    public Stored storeFiles(List<Path> paths, Map<String, String> tags)
            throws IOException, InterruptedException {
        Path list = Files.write(file("files"), paths.stream().map(Path::toString).toList());
        run(backup(tags, List.of("--force", "--files-from-verbatim=" + list)));
        return summary(tail("output"));
    }

    /** Stores a text, without writing it to a local disk. */
    public Stored storeText(String text, Map<String, String> tags)
            throws IOException, InterruptedException {
        return summary(
                execute(backup(tags, List.of("--stdin", "--stdin-filename=" + TEXT_FILE)), text));
    }

    List<String> backup(Map<String, String> tags, List<String> arguments) {
        List<String> command = command("backup", "--json");
        new TreeMap<>(tags)
                .forEach((key, value) ->
                        command.add(
                                "--tag=%s=%s"
                                        .formatted(
                                                key,
                                                URLEncoder.encode(value, StandardCharsets.UTF_8))));
        command.addAll(arguments);
        return command;
    }

    static Stored summary(String output) throws IOException {
        JsonObject summary =
                lastMessage(output, "summary")
                        .orElseThrow(() -> new IOException("restic has reported no snapshot"));
        return new Stored(
                summary.get("snapshot_id").getAsString().substring(0, 8),
                summary.get("total_files_processed").getAsLong(),
                summary.get("total_bytes_processed").getAsLong(),
                0);
    }

    private static Optional<JsonObject> lastMessage(String output, String type) {
        String start = "{\"message_type\":\"" + type + "\"";
        try {
            return output.lines()
                    .filter(line -> line.contains(start) && line.endsWith("}"))
                    .reduce((_, last) -> last)
                    .map(line ->
                            JsonParser.parseString(line.substring(line.indexOf(start)))
                                    .getAsJsonObject());
        } catch (JsonParseException _) {
            return Optional.empty();
        }
    }

    /** Returns the progress of the data that is being stored; empty if unknown. */
    public String progress() {
        return progress(0);
    }

    /** Like {@link #progress()}, with an estimate of the total, which restic lacks for a dump. */
    public String progress(long estimatedBytes) {
        try {
            OptionalLong uncompressed = new Dumps(this).uncompressedBytes();
            return lastMessage(tail("output"), "status")
                    .filter(status -> status.has("bytes_done") && status.has("seconds_elapsed"))
                    .map(status -> describe(status, uncompressed, estimatedBytes))
                    .orElse("");
        } catch (IOException _) {
            return "";
        }
    }

    /** Returns the error for which a running transfer is repeating a request, if it is. */
    public Optional<String> repeatedError() {
        try {
            return running
                    ? ResticErrors.repeated(tail("errors.0") + tail("errors.1"))
                    : Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private static String describe(
            JsonObject status, OptionalLong uncompressed, long estimatedBytes) {
        long totalBytes = status.has("total_bytes") ? status.get("total_bytes").getAsLong() : 0;
        return Amounts.progress(
                uncompressed.orElse(status.get("bytes_done").getAsLong()),
                totalBytes > 0 ? totalBytes : estimatedBytes,
                TimeUnit.SECONDS.toMillis(status.get("seconds_elapsed").getAsLong()));
    }

    /** Returns the text of a snapshot that {@link #storeText} has written. */
    public String readText(String snapshot) throws IOException, InterruptedException {
        return query("", "dump", "--no-lock", snapshot, "/" + TEXT_FILE);
    }

    /**
     * Extracts a snapshot, and reads the files again to compare them.
     *
     * @param target a directory that no other account can enter
     */
    public void extract(String snapshot, Supplement supplement, Path target)
            throws IOException, InterruptedException {
        restore(snapshot, supplement, target, List.of());
    }

    /** Like {@link #extract}, for one relative path and its parents. */
    public void extractPath(String snapshot, Supplement supplement, Path target, Path path)
            throws IOException, InterruptedException {
        restore(snapshot, supplement, target, List.of("--include=/" + literal(path.toString())));
    }

    /** Returns the pattern that matches only a path. */
    static String literal(String path) {
        return path.replaceAll("[\\\\*?\\[\\]]", "\\\\$0");
    }

    /** Like {@link #extract}, for at least the files whose contents an earlier snapshot lacks. */
    public void extractNew(String earlier, String snapshot, Supplement supplement, Path target)
            throws IOException, InterruptedException {
        extractListed(
                command("diff", "--no-lock", "--json", earlier, snapshot),
                snapshot,
                supplement,
                target);
    }

    /**
     * Like {@link #extractNew}, also for the files and links that differ only in their attributes.
     */
    void extractDifferent(String earlier, String snapshot, Supplement supplement, Path target)
            throws IOException, InterruptedException {
        extractListed(
                command("diff", "--no-lock", "--json", "--metadata", earlier, snapshot),
                snapshot,
                supplement,
                target);
    }

    private void extractListed(
            List<String> diff, String snapshot, Supplement supplement, Path target)
            throws IOException, InterruptedException {
        run(diff);
        // restic goes on after a directory that it cannot read, and exits with 0.
        if (ResticErrors.suggestsDamage(
                diff, 0, tail("errors.1").replaceAll("(?m)^.*retrying after.*$", ""))) {
            throw new DamageException(
                    "restic cannot compare %s with an earlier backup".formatted(snapshot));
        }
        List<String> patterns;
        try (BufferedReader output = Files.newBufferedReader(file("output"))) {
            patterns = Changes.parse(output).patterns();
        }
        if (!patterns.isEmpty()) {
            restore(
                    snapshot,
                    supplement,
                    target,
                    patterns.stream().map(each -> "--include=" + each).toList());
        }
    }

    private void restore(String snapshot, Supplement supplement, Path target, List<String> filter)
            throws IOException, InterruptedException {
        List<String> command =
                command("restore", "--no-lock", snapshot, "--verify", "--target=" + target);
        command.addAll(filter);
        boolean sparse = savedBytes(supplement) > 0;
        if (sparse) {
            command.add("--sparse");
        }
        run(command);
        supplement.apply(target, !sparse);
    }

    /**
     * Reads all files of a snapshot, and writes nothing. restic compares each part with its
     * checksum when it loads it.
     */
    public void readAll(String snapshot) throws IOException, InterruptedException {
        List<String> command = command("dump", "--no-lock", "--archive=tar", snapshot, "/");
        command.addAll(0, List.of("sh", "-c", "exec \"$@\" >/dev/null", "sh"));
        run(command);
    }

    /** Returns the size of the holes for which {@link #extract} needs no space at any time. */
    public long savedBytes(Supplement supplement) throws IOException, InterruptedException {
        return supplement.holesBytes() > 0 && minorVersion() >= SPARSE_VERSION
                ? supplement.holesBytes()
                : 0;
    }

    /** Returns N for version 0.N, and a large number for version 1 and later. */
    int minorVersion() throws IOException, InterruptedException {
        Matcher version =
                Pattern.compile("restic 0\\.(\\d{1,4})")
                        .matcher(SystemPrograms.run(program, "version"));
        return version.find() ? Integer.parseInt(version.group(1)) : Integer.MAX_VALUE;
    }

    /** Renames a file of the repository to {@code damaged-NAME}, where restic does not see it. */
    void setAside(String name) throws IOException, InterruptedException {
        access.setAside(name);
    }

    /** Returns all snapshots. */
    public List<Snapshot> snapshots() throws IOException, InterruptedException {
        JsonElement all = JsonParser.parseString(query("", "snapshots", "--json", "--no-lock"));
        List<Snapshot> snapshots = new ArrayList<>();
        for (JsonElement each :
                all.isJsonArray() ? all.getAsJsonArray().asList() : List.<JsonElement>of()) {
            JsonObject it = each.getAsJsonObject();
            Map<String, String> tags = new HashMap<>();
            for (String tag : texts(it, "tags")) {
                if (tag.matches("\\w+=([\\w.*+-]|%\\p{XDigit}{2})*")) {
                    tags.put(
                            tag.substring(0, tag.indexOf('=')),
                            URLDecoder.decode(
                                    tag.substring(tag.indexOf('=') + 1), StandardCharsets.UTF_8));
                }
            }
            snapshots.add(
                    new Snapshot(it.get("id").getAsString(), timeMs(it), tags, texts(it, "paths")));
        }
        return snapshots;
    }

    private static List<String> texts(JsonObject object, String name) {
        return object.has(name)
                ? object.getAsJsonArray(name).asList().stream()
                        .map(JsonElement::getAsString)
                        .toList()
                : List.of();
    }

    private static long timeMs(JsonObject object) {
        return OffsetDateTime.parse(object.get("time").getAsString()).toInstant().toEpochMilli();
    }

    /**
     * Copies snapshots to a repository with the same password, where they get other identifiers.
     * Nothing is written to this one.
     *
     * @param directory a directory that only root controls
     */
    public void copy(List<Snapshot> snapshots, Path directory)
            throws IOException, InterruptedException {
        Map<String, String> reversed =
                Map.of(
                        "RESTIC_FROM_REPOSITORY",
                                Objects.requireNonNull(environment.get("RESTIC_REPOSITORY")),
                        "RESTIC_FROM_PASSWORD",
                                Objects.requireNonNull(environment.get("RESTIC_PASSWORD")),
                        "RESTIC_REPOSITORY", directory.toString());

        for (int from = 0; from < snapshots.size(); from += SNAPSHOT_BATCH) {
            List<String> command = command("copy", "--no-lock");
            snapshots.stream()
                    .skip(from)
                    .limit(SNAPSHOT_BATCH)
                    .forEach(each -> command.add(each.id()));
            pipe(List.of("true"), command, reversed);
        }
    }

    /** Returns the locks. Fails if one is released meanwhile. */
    public List<RepositoryLock> locks() throws IOException, InterruptedException {
        List<RepositoryLock> locks = new ArrayList<>();
        for (String id : query("", "list", "locks", "--no-lock", "--quiet").lines().toList()) {
            JsonObject lock =
                    JsonParser.parseString(query("", "cat", "lock", id, "--no-lock", "--quiet"))
                            .getAsJsonObject();
            locks.add(
                    new RepositoryLock(
                            lock.get("hostname").getAsString(),
                            lock.get("pid").getAsInt(),
                            timeMs(lock)));
        }
        return locks;
    }

    /** Removes all locks. restic cannot remove a single one. */
    public void removeLocks() throws IOException, InterruptedException {
        query("", "unlock", "--remove-all");
    }

    /** Removes snapshots, and then the data that only they use. */
    public void remove(List<Snapshot> snapshots) throws IOException, InterruptedException {
        for (int from = 0; from < snapshots.size(); from += SNAPSHOT_BATCH) {
            List<String> command = command("forget");
            snapshots.stream()
                    .skip(from)
                    .limit(SNAPSHOT_BATCH)
                    .forEach(each -> command.add(each.id()));
            if (from + SNAPSHOT_BATCH >= snapshots.size()) {
                // Logs are not archived meanwhile, so the amount of data that is rewritten is
                // bounded.
                command.addAll(List.of("--prune", "--max-repack-size=2G"));
            }
            run(command);
        }
    }

    List<String> command(String... arguments) {
        return command(List.of(), arguments);
    }

    /** Returns a command line in which another program starts restic. */
    List<String> command(List<String> wrapper, String... arguments) {
        List<String> command = new ArrayList<>(access.guard());
        command.addAll(wrapper);
        command.add(program);
        command.addAll(options);
        command.addAll(List.of(arguments));
        return command;
    }

    String query(String input, String... arguments) throws IOException, InterruptedException {
        return execute(command(arguments), input);
    }

    private String execute(List<String> command, String input)
            throws IOException, InterruptedException {
        contact();
        ProcessRunner.Result result =
                new ProcessRunner(command)
                        .environment(environment)
                        .directory("/")
                        .input(input)
                        .capture(MAX_OUTPUT_BYTES)
                        .run(SHORT_LIMIT.toSeconds(), TimeUnit.SECONDS);
        if (result.status() != 0) {
            IOException failure = ResticErrors.failure("restic", result.status(), result.errors());
            if (LockedException.isCauseOf(result.errors())) {
                throw new LockedException(String.valueOf(failure.getMessage()));
            }
            throw ResticErrors.suggestsDamage(command, result.status(), result.errors())
                    ? new DamageException(String.valueOf(failure.getMessage()))
                    : failure;
        }
        return result.output();
    }

    /** Runs a long command, whose output goes to the files {@code output} and {@code errors.1}. */
    void run(List<String> command) throws IOException, InterruptedException {
        pipe(List.of("true"), command, Map.of());
    }

    /** Fails unless both programs succeed. */
    void pipe(List<String> first, List<String> second, Map<String, String> variables)
            throws IOException, InterruptedException {
        requireSuccess(statuses(first, second, variables), first, second);
    }

    /** Returns the exit status of both programs. They are killed if the daemon dies. */
    private List<Integer> statuses(
            List<String> first, List<String> second, Map<String, String> variables)
            throws IOException, InterruptedException {
        List<String> bound = List.of("setpriv", "--pdeathsig", "KILL", "--");
        List<String> command = new ArrayList<>(bound);
        command.addAll(
                List.of(
                        "bash",
                        "-c",
                        PIPELINE,
                        "bash",
                        files.path().toString(),
                        Integer.toString(bound.size() + first.size())));
        Stream.of(bound, first, bound, second).forEach(command::addAll);
        contact();
        ProcessRunner runner =
                new ProcessRunner(command)
                        .environment(environment)
                        .addEnvironment(variables)
                        .directory("/")
                        .capture(TAIL_BYTES);
        ProcessRunner.Result result;
        running = true;
        try {
            result = runner.run(SystemPrograms.LONG_LIMIT.toSeconds(), TimeUnit.SECONDS);
        } finally {
            running = false;
        }
        if (result.status() != 0) {
            throw ResticErrors.failure("restic", result.status(), result.errors());
        }
        return Stream.of(result.output().strip().split(" ")).map(Integer::valueOf).toList();
    }

    private void requireSuccess(List<Integer> statuses, List<String> first, List<String> second)
            throws IOException {
        List<String> problems = new ArrayList<>();
        boolean damage = false;
        for (int i = 0; i < statuses.size(); i++) {
            if (statuses.get(i) != 0) {
                List<String> command = i == 0 ? first : second;
                boolean isRestic = command.contains(program);
                String name = isRestic ? "restic" : i == 0 ? "the dump" : "the extraction";
                String errors = tail("errors." + i);
                String problem =
                        String.valueOf(
                                ResticErrors.failure(name, statuses.get(i), errors).getMessage());
                if (isRestic && LockedException.isCauseOf(errors)) {
                    throw new LockedException(problem);
                }
                problems.add(problem);
                damage |= isRestic && ResticErrors.suggestsDamage(command, statuses.get(i), errors);
            }
        }
        if (!problems.isEmpty()) {
            String message = String.join("; ", problems);
            throw damage ? new DamageException(message) : new IOException(message);
        }
    }

    String tail(String name) throws IOException {
        try (InputStream in = Files.newInputStream(file(name))) {
            in.skipNBytes(Math.max(0, Files.size(file(name)) - TAIL_BYTES));
            return new String(in.readNBytes(TAIL_BYTES), StandardCharsets.UTF_8);
        }
    }

    /** Removes the temporary files. */
    @Override
    public void close() {
        files.close();
    }
}
