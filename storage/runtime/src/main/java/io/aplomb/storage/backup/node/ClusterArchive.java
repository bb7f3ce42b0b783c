package io.aplomb.storage.backup.node;

import io.aplomb.base.Diagnostics;
import io.aplomb.base.hash.Digest;
import io.aplomb.cluster.cib.CibReader;
import io.aplomb.cluster.cib.CibWriter;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.controller.Command;
import io.aplomb.cluster.controller.FormerSecrets;
import io.aplomb.cluster.controller.StoredSecret;
import io.aplomb.cluster.model.Element;
import io.aplomb.host.account.SystemAccount;
import io.aplomb.host.file.AtomicFile;
import io.aplomb.host.rpc.Json;
import io.aplomb.storage.backup.Backup;
import io.aplomb.storage.backup.Job;
import io.aplomb.storage.backup.JobOption;
import io.aplomb.storage.backup.JobReport;
import io.aplomb.storage.backup.SecretValues;
import io.aplomb.storage.restic.Restic;
import io.aplomb.storage.restic.Supplement;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The content of a backup of the cluster, which is stored as JSON. Immutable.
 *
 * @param configuration the configuration section of the CIB, as XML
 * @param files the texts of the configuration files, by machine and then by name
 * @param secrets the decrypted secrets, since a new cluster has other keys
 * @param secretTimesMs when each of them was set; empty in the backups of 1.0.0-rc3
 * @param includedFile the text of the job's {@link JobOption#INCLUDE_FILE}; empty if there is none
 */
record ClusterArchive(
        String configuration,
        Map<String, Map<String, String>> files,
        Map<String, String> secrets,
        Map<String, Long> secretTimesMs,
        String includedFile) {
    /** The suffix of a file or directory that a restore has replaced, before the time. */
    static final String REPLACED = ".before-restore-";

    /** Far more than a certificate with its chain and its key. */
    private static final int MAX_INCLUDED_BYTES = 256 << 10;

    /** Enough to tell two states apart. Every commit carries the fingerprints. */
    private static final int FINGERPRINT_CHARS = 24;

    ClusterArchive {
        // JSON may omit these components.
        secretTimesMs = Objects.requireNonNullElse(secretTimesMs, Map.of());
        includedFile = Objects.requireNonNullElse(includedFile, "");
    }

    static ClusterArchive of(NodeContext local, Job job) throws IOException {
        ClusterState state = local.node().state();
        Map<String, Map<String, String>> files = new TreeMap<>();
        state.documents()
                .byName()
                .forEach((name, document) ->
                        document.current()
                                .texts()
                                .forEach((machine, text) ->
                                        files.computeIfAbsent(machine, _ -> new TreeMap<>())
                                                .put(name, text)));
        Map<String, String> secrets = new TreeMap<>();
        Map<String, Long> timesMs = new TreeMap<>();
        for (Map.Entry<String, StoredSecret> each : state.secrets().entrySet()) {
            secrets.put(each.getKey(), local.secrets().value(each.getKey()));
            timesMs.put(each.getKey(), each.getValue().atMs());
        }
        return new ClusterArchive(
                CibWriter.write(state.cib().withChildren(List.of(state.configuration()))),
                files,
                secrets,
                timesMs,
                fetchIncludedFile(local, job));
    }

    /**
     * Returns a text that differs after each change or step of the rollout of a secret, and
     * discloses none.
     */
    static String fingerprint(ClusterState state) {
        StringBuilder all = new StringBuilder();
        new TreeMap<>(state.secrets())
                .forEach((name, secret) ->
                        all.append(name).append(' ').append(secret.ciphertext()).append('\n'));
        for (String name : new TreeSet<>(FormerSecrets.copiesIn(state.configuration()))) {
            all.append(FormerSecrets.users(state.configuration(), name));
        }
        return Digest.SHA_256.hex(all.toString()).substring(0, FINGERPRINT_CHARS);
    }

    /** Returns when this machine's copy of the file that a job includes has changed; 0 for none. */
    static long includedFileChangedAtMs(Job job) {
        String path = job.settings().text(JobOption.INCLUDE_FILE);
        try {
            return path.isEmpty()
                    ? 0
                    : ((FileTime) Files.getAttribute(Path.of(path), "unix:ctime")).toMillis();
        } catch (IOException _) {
            return 0;
        }
    }

    private static String fetchIncludedFile(NodeContext local, Job job) throws IOException {
        if (!job.settings().text(JobOption.INCLUDE_FILE).isEmpty()) {
            for (String node : local.workers()) {
                String text = local.peers().includedFile(node, job.name());
                if (!text.isEmpty()) {
                    return text;
                }
            }
        }
        return "";
    }

    /** Returns this machine's text of the file that a job includes; empty if it has none. */
    static String readIncludedFile(Job job) throws IOException {
        Path file = Path.of(job.settings().text(JobOption.INCLUDE_FILE));
        if (!Files.isRegularFile(file)) {
            return "";
        }
        try (FileChannel channel = SystemAccount.controlling(file).open(file)) {
            if (channel.size() > MAX_INCLUDED_BYTES) {
                throw new IOException(file + " is too large for --include-file");
            }
            return new String(
                    Channels.newInputStream(channel).readNBytes(MAX_INCLUDED_BYTES),
                    StandardCharsets.UTF_8);
        }
    }

    /** Parses a stored archive, and requires its configuration to be readable. */
    static ClusterArchive parse(String json) throws IOException {
        ClusterArchive archive = Json.read(json, ClusterArchive.class);
        archive.parsedConfiguration();
        return archive;
    }

    private Element parsedConfiguration() throws IOException {
        return CibReader.readFragment(configuration, "cib.xml", new Diagnostics())
                .flatMap(cib -> cib.child("configuration"))
                .orElseThrow(
                        () -> new IOException("the configuration in the backup is unreadable"));
    }

    String summary() throws IOException {
        return "%d resource(s), %d file(s), %d secret(s)"
                .formatted(
                        parsedConfiguration().childOrEmpty("resources").children().size(),
                        files.values().stream().mapToInt(Map::size).sum(),
                        secrets.size());
    }

    /** Writes everything as private files into a directory, and returns the summary. */
    String writeTo(Path directory) throws IOException {
        Map<String, String> all = new TreeMap<>(Map.of("cib.xml", configuration));
        files.forEach((machine, texts) ->
                texts.forEach(
                        (name, text) -> all.put("files/%s/%s".formatted(machine, name), text)));
        secrets.forEach((name, value) -> all.put("secrets/" + name, value));
        if (!includedFile.isEmpty()) {
            all.put("included-file", includedFile);
        }
        for (Map.Entry<String, String> each : all.entrySet()) {
            AtomicFile.write(
                    below(directory, each.getKey()),
                    each.getValue().getBytes(StandardCharsets.UTF_8),
                    AtomicFile.Mode.PRIVATE);
        }
        return summary();
    }

    /** Returns the path of a file within a directory, and creates its parents. */
    private static Path below(Path directory, String name) throws IOException {
        Path file = directory.resolve(name).normalize();
        if (!file.startsWith(directory.normalize())) {
            throw new IOException("invalid file name: " + name);
        }
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        return file;
    }

    /**
     * Replaces the configuration, except for the list of nodes, and installs the files. A secret
     * that exists keeps its value, because a running server may depend on it.
     */
    String applyTo(NodeContext local) throws IOException, InterruptedException {
        ClusterState state = local.node().state();
        List<String> notes = new ArrayList<>(List.of(summary()));
        notes.addAll(addSecrets(local));
        Element nodes = state.configuration().childOrEmpty("nodes");
        Element restored =
                parsedConfiguration().withChanged(child -> child.is("nodes"), nodes, _ -> nodes);
        local.store()
                .submit(
                        new Command.ReplaceConfiguration(
                                restored,
                                null,
                                "aplomb backup",
                                "restored from a backup",
                                System.currentTimeMillis()));
        files.forEach((machine, texts) ->
                texts.forEach(
                        (name, text) -> install(local, machine, name, text).ifPresent(notes::add)));
        return String.join("\n", notes);
    }

    /** Returns the names of the secrets to which the applications of a platform refer. */
    List<String> applicationSecrets() throws IOException {
        Element parsed = parsedConfiguration();
        return secrets.keySet().stream()
                .filter(name -> !FormerSecrets.applicationUsers(parsed, name).isEmpty())
                .toList();
    }

    /** Returns the values of those of some secrets that it has. */
    SecretValues values(List<String> names, long startedAtMs) throws IOException {
        Element parsed = parsedConfiguration();
        Map<String, String> used = new TreeMap<>();
        Map<String, String> stored = new TreeMap<>();
        long storedAtMs = 0;
        for (String name : names) {
            String value = secrets.get(name);
            if (value != null) {
                stored.put(name, value);
                used.put(name, secrets.getOrDefault(FormerSecrets.nameInUse(parsed, name), value));
                storedAtMs = Math.max(storedAtMs, secretTimesMs.getOrDefault(name, startedAtMs));
            }
        }
        return new SecretValues(startedAtMs, used, stored, storedAtMs);
    }

    /**
     * Returns a copy for a cluster that gets the secrets without the configuration. Each secret has
     * the value that was in use, and one that awaited its rollout stays under another name.
     */
    ClusterArchive withValuesInUse(Map<String, String> used) {
        Map<String, String> all = new TreeMap<>();
        secrets.forEach((name, value) -> all.put(FormerSecrets.keptName(name), value));
        used.forEach((name, value) -> {
            String stored = all.put(name, value);
            if (stored != null && !stored.equals(value)) {
                all.entrySet()
                        .removeIf(kept ->
                                !secrets.containsKey(kept.getKey())
                                        && kept.getValue().equals(value));
                all.put(
                        FormerSecrets.keptName(
                                FormerSecrets.copyName(name, secretTimesMs.getOrDefault(name, 0L))),
                        stored);
            }
        });
        return new ClusterArchive(configuration, files, all, secretTimesMs, includedFile);
    }

    /** Stores the secrets that the cluster lacks, and describes those that differ. */
    List<String> addSecrets(NodeContext local) throws IOException, InterruptedException {
        List<String> notes = new ArrayList<>();
        for (Map.Entry<String, String> each : secrets.entrySet()) {
            if (!local.node().state().secrets().containsKey(each.getKey())) {
                local.storeSecret(each.getKey(), each.getValue());
            } else if (!local.secrets().value(each.getKey()).equals(each.getValue())) {
                notes.add(
                        "the secret %s keeps its present value, which differs"
                                .formatted(each.getKey()));
            }
        }
        return notes;
    }

    /** Implements {@link RepositoryContents#extractIncluded}. */
    static boolean extractIncluded(Restic restic, Backup backup, Path target)
            throws IOException, InterruptedException {
        String snapshot = backup.details().supplement();
        if (!snapshot.isEmpty()) {
            restic.extract(snapshot, Supplement.NONE, target);
        }
        return !snapshot.isEmpty();
    }

    private static Optional<String> install(
            NodeContext local, String machine, String name, String text) {
        try {
            return Optional.of(local.peers().installFile(machine, name, text))
                    .filter(path -> !path.isEmpty())
                    .map(path ->
                            "%s:%s is written, and takes effect when the daemon is reloaded"
                                    .formatted(machine, path));
        } catch (IOException failed) {
            return Optional.of(
                    "%s is not written on %s: %s".formatted(name, machine, failed.getMessage()));
        }
    }

    /** Writes a file into the configuration directory, and keeps the one that it replaces. */
    static String installLocally(Path directory, String name, String text) throws IOException {
        Path file = below(directory, name);
        if (Files.exists(file)) {
            if (Files.readString(file).equals(text)) {
                return "";
            }
            Files.copy(file, replaced(file), StandardCopyOption.COPY_ATTRIBUTES);
        }
        AtomicFile.write(
                file,
                text.getBytes(StandardCharsets.UTF_8),
                AtomicFile.Mode.PRIVATE,
                AtomicFile.Option.KEEP_MODE);
        return file.toString();
    }

    /** Returns the name under which a restore keeps what it replaces. */
    static Path replaced(Path path) {
        return path.resolveSibling(
                path.getFileName()
                        + REPLACED
                        + JobReport.time(System.currentTimeMillis()).replaceAll("[-:]", ""));
    }

    @Override
    public String toString() {
        return "ClusterArchive";
    }
}
