package io.aplomb.platform.apply;

import io.aplomb.api.platform.ClusterOverview;
import io.aplomb.api.platform.PlatformSnapshot;
import io.aplomb.base.Diagnostics;
import io.aplomb.base.yaml.YamlReader;
import io.aplomb.host.account.SystemAccount;
import io.aplomb.host.file.TextFile;
import io.aplomb.platform.compile.Artifact;
import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.compile.LocalFiles;
import io.aplomb.platform.file.KeptDatabases;
import io.aplomb.platform.file.PinnedImages;
import io.aplomb.platform.file.PlatformReader;
import io.aplomb.platform.model.Account;
import io.aplomb.platform.model.Application;
import io.aplomb.platform.model.Deployment;
import io.aplomb.platform.model.LabPart;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.model.PlatformFile;
import io.aplomb.platform.node.BaseFile;
import io.aplomb.platform.node.Extraction;
import io.aplomb.platform.plan.Revision;
import io.aplomb.platform.plan.RunValue;
import io.aplomb.platform.release.Archive;
import io.aplomb.platform.release.FileList;
import io.aplomb.platform.release.HashCache;
import io.aplomb.platform.release.Manifest;
import io.aplomb.platform.release.SourceTree;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A valid platform file on this computer. Each local file is listed once, when it is first needed.
 * Thread-safe.
 *
 * @param file its absolute path
 * @param author the user ID of its owner
 * @param paths the absolute paths of the local files, by the names that it has for them
 * @param lists those that have been listed, by their paths; and the file itself, if its text has
 *     been amended
 * @param facts more {@link LocalFiles#texts}, which come from the machines
 * @param isChecked whether it is {@link #checked}
 */
public record Source(
        Path file,
        int author,
        PlatformReader.Result parsed,
        Map<String, Path> paths,
        Map<Path, FileList> lists,
        Map<String, String> facts,
        boolean isChecked)
        implements Archives {
    /** The file that marks a machine of a lab. */
    public static final String LAB_MARKER = "/etc/lab/platform";

    /** The directory of a bundle that has the platform file. */
    private static final String BUNDLED_FILE = "platform";

    /** The size of the user's own haproxy.cfg or VCL program, which every balancer can read. */
    private static final int MAX_CONFIGURATION_BYTES = 16 << 20;

    /** Copies the maps. */
    public Source {
        paths = Map.copyOf(paths);
        lists = new ConcurrentHashMap<>(lists);
    }

    /**
     * Reads a file that the user is about to plan or apply.
     *
     * @throws IOException with all its errors
     */
    public static Source read(String file) throws IOException {
        return open(file).checked();
    }

    /** Reads a file that may have been applied by an earlier release, which checked less. */
    public static Source open(String file) throws IOException {
        Path path = existing(file);
        Path directory = Objects.requireNonNull(path.toAbsolutePath().getParent()).toRealPath();
        return read(file, path, name -> directory.resolve(name).normalize(), directory::resolve);
    }

    /** Reads a file whose local files need not exist. */
    public static PlatformFile describe(String file) throws IOException {
        Path path = existing(file);
        return parse(file, path, _ -> true, path::resolveSibling).contents();
    }

    /** Unpacks what {@link #writeBundle} has written, in the directory of that, and reads it. */
    public static Source readBundle(Path bundle) throws IOException {
        return readBundle(bundle, bundle, Optional.empty()).orElseThrow();
    }

    /**
     * Like {@link #readBundle(Path)}, for a bundle that may refer to an earlier one. Returns
     * nothing if that is not as expected.
     *
     * @param stem the path of the directory and of the manifest, without {@code .d} and {@code
     *     .manifest}
     */
    public static Optional<Source> readBundle(
            Path bundle, Path stem, Optional<Extraction.Release> base) throws IOException {
        Extraction.Release unpacked =
                new Extraction.Release(
                        Files.createDirectory(
                                        Path.of(stem + ".d"),
                                        PosixFilePermissions.asFileAttribute(
                                                PosixFilePermissions.fromString("rwx------")))
                                .toRealPath(),
                        Path.of(stem + ".manifest"));
        try (InputStream in = new BufferedInputStream(Files.newInputStream(bundle))) {
            return new Extraction(unpacked, base.stream().toList()).run(in).isPresent()
                    ? Optional.of(readUnpacked(unpacked))
                    : Optional.empty();
        }
    }

    /**
     * Reads an unpacked bundle. It takes the lists of the files from the manifest, if there is one.
     */
    static Source readUnpacked(Extraction.Release bundle) throws IOException {
        Source source = readUnpacked(bundle.directory());
        if (Files.exists(bundle.manifest())) {
            Manifest manifest = Manifest.read(bundle.manifest());
            for (String name : source.paths.keySet()) {
                SourceTree tree = source.tree(name);
                source.lists.put(
                        source.path(name),
                        FileList.of(tree, manifest, key(name) + "/" + tree.name()));
            }
        }
        return source;
    }

    /** Reads a bundle that has been unpacked in a directory. */
    public static Source readUnpacked(Path directory) throws IOException {
        Map<String, Path> contents = new HashMap<>();
        try (Stream<Path> all = Files.walk(directory, 2)) {
            all.map(directory::relativize)
                    .filter(each -> each.getNameCount() == 2)
                    .forEach(each ->
                            contents.put(each.getName(0).toString(), directory.resolve(each)));
        }
        Path file = contents.get(BUNDLED_FILE);
        if (file == null) {
            throw new IOException("the copy of the platform has no platform file");
        }
        Function<String, Path> places =
                name -> contents.getOrDefault(key(name), directory.resolve(key(name)));
        return read(String.valueOf(file.getFileName()), file, places, places);
    }

    /** Reads another file. Of its local files, those that this one has too are this one's. */
    public Source withFile(String other) throws IOException {
        Path path = existing(other);
        Path directory = Objects.requireNonNull(path.toAbsolutePath().getParent()).toRealPath();
        return read(
                other,
                path,
                name -> paths.getOrDefault(name, directory.resolve(name).normalize()),
                directory::resolve);
    }

    /**
     * Returns a copy for a user who is about to plan or apply the file. It has no slips, and is
     * compiled only if the machines could run the result. A stored file is not checked, because
     * nobody could correct it.
     *
     * @throws IOException with all its slips
     */
    public Source checked() throws IOException {
        if (!parsed.slips().isEmpty()) {
            Diagnostics slips = new Diagnostics();
            slips.addAll(parsed.slips());
            throw invalid(slips);
        }
        return new Source(file, author, parsed, paths, lists, facts, true);
    }

    /**
     * Returns why the file is not applied outside a lab, if it says nothing about a safeguard such
     * as the backups.
     */
    public Optional<String> omissions() {
        if (parsed.omissions().isEmpty() || isInLab()) {
            return Optional.empty();
        }
        return Optional.of(
                "%s says nothing about the following, so it can be applied only in a lab%s\n\n%s"
                        .formatted(
                                file.getFileName(),
                                parsed.bases().isEmpty() ? "" : "; 'extends' does not inherit them",
                                String.join("\n\n", parsed.omissions())));
    }

    /** Returns a copy that is {@link #checked}, or fails with the {@link #omissions}. */
    public Source complete() throws IOException {
        Source checked = checked();
        if (omissions().isPresent()) {
            throw new IOException(omissions().get());
        }
        return checked;
    }

    /** Returns what the file describes. */
    public PlatformFile contents() {
        return parsed.contents();
    }

    /** Returns a copy that compiles for the present operating systems of a site's machines. */
    public Source on(Cluster cluster, Platform site) throws IOException {
        return new Source(
                file, author, parsed, paths, lists, new Observer(cluster).systems(site), isChecked);
    }

    /**
     * Returns a copy in which the applications keep the databases and the images that they have in
     * a cluster, if there is one.
     *
     * @param again the applications whose tags are to be resolved again
     */
    public Source keeping(Cluster cluster, Set<String> again) throws IOException {
        PlatformSnapshot snapshot = cluster.snapshot();
        // A cluster without resources may still be forming, and then cannot be read.
        ClusterOverview overview = snapshot.cluster();
        List<Revision> applied =
                overview == null || overview.resources().isEmpty()
                        ? List.of()
                        : cluster.local().read(RunValue.REVISIONS).all();
        Optional<Platform> former =
                applied.isEmpty() ? Optional.empty() : applied.getLast().site(snapshot.self());
        return former.isEmpty() ? this : keeping(former.get(), again);
    }

    /**
     * Returns a copy whose text has the {@link KeptDatabases}, and the {@link PinnedImages} of a
     * former platform. The user's file is not changed.
     */
    public Source keeping(Platform former, Set<String> again) throws IOException {
        Map<String, String> digests =
                new HashMap<>(PinnedImages.kept(former, contents().main()).digests());
        digests.keySet().removeAll(again);
        return withText(
                new PinnedImages(digests).addedTo(new KeptDatabases(former).addedTo(parsed)));
    }

    /** Returns a copy with an amended text. */
    Source withText(String text) throws IOException {
        if (text.equals(parsed.text())) {
            return this;
        }
        String name = String.valueOf(file.getFileName());
        Path copy = Files.createTempFile("aplomb-platform-", ".yaml").toRealPath();
        copy.toFile().deleteOnExit();
        Files.writeString(copy, text);
        Source read = read(name, copy, this::path, this::path);
        Source source = new Source(file, author, read.parsed, read.paths, lists, facts, isChecked);
        source.lists.put(file, FileList.scan(new SourceTree(copy, name, false), HashCache.none()));
        return source;
    }

    /** Returns a copy in which a name stands for other files. */
    Source with(String name, FileList files) {
        Map<String, Path> changed = new HashMap<>(paths);
        changed.put(name, files.tree().path());
        Source source = new Source(file, author, parsed, changed, lists, facts, isChecked);
        source.lists.put(files.tree().path(), files);
        return source;
    }

    @Override
    public Archive archive(Artifact artifact) throws IOException {
        return artifact.isForBackup()
                ? bundleWithCopies()
                : Archive.of(files(artifact.source()), artifact.reader());
    }

    /** The bundle shares no file with an application that runs as root, which could change it. */
    private Archive bundleWithCopies() throws IOException {
        Map<String, String> copies = new HashMap<>();
        for (Platform site : contents().sites()) {
            for (Application application : site.applications()) {
                for (String name : application.program().localPaths()) {
                    if (!application.account().name().equals(Account.ROOT.name())) {
                        copies.put(
                                key(name), artifact(name, application.account().name()).digest());
                    }
                }
            }
        }
        Archive bundle = bundle();
        return new Archive(bundle.manifest(), bundle.trees(), copies);
    }

    /** Returns the file and its local files, for a command on another machine or for a backup. */
    public Archive bundle() throws IOException {
        Map<String, FileList> trees = new TreeMap<>();
        trees.put(
                BUNDLED_FILE,
                Objects.requireNonNullElse(
                        lists.get(file),
                        FileList.scan(
                                new SourceTree(
                                        file.toRealPath(),
                                        String.valueOf(file.getFileName()),
                                        false),
                                HashCache.none())));
        for (String name : paths.keySet()) {
            trees.put(key(name), files(name));
        }
        return Archive.of(trees);
    }

    /** Writes the whole {@link #bundle}. */
    public void writeBundle(OutputStream out) throws IOException {
        bundle().whole().writeTo(out);
    }

    /** Returns the contents of what a path in the file names. */
    FileList files(String name) throws IOException {
        synchronized (lists) {
            FileList known = lists.get(path(name));
            if (known == null) {
                SourceTree tree = tree(name);
                known =
                        FileList.scan(
                                tree,
                                tree.filtered()
                                        ? HashCache.of(tree.path(), System.getenv())
                                        : HashCache.none());
                for (Path each : certificates()) {
                    known =
                            known.withoutCertificate(
                                    each, Files.readString(each, StandardCharsets.ISO_8859_1));
                }
                lists.put(path(name), known);
            }
            return known;
        }
    }

    /** Their keys are for the balancers alone. */
    private Set<Path> certificates() throws IOException {
        Set<Path> files = new HashSet<>();
        for (Platform site : contents().sites()) {
            for (String name :
                    site.entry().certificate().filter(paths::containsKey).stream().toList()) {
                if (Files.isRegularFile(path(name))) {
                    files.add(path(name).toRealPath());
                }
            }
        }
        return files;
    }

    /** A name can be absolute, or lead upwards, so it is no place in a bundle. */
    private static String key(String name) {
        return UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString();
    }

    private static Path existing(String file) throws IOException {
        Path path = Path.of(file);
        if (!Files.isRegularFile(path)) {
            throw new IOException(
                    "there is no file %s; create one: aplomb init %s".formatted(file, file));
        }
        return path;
    }

    /** The files that it extends count as local files, so that a bundle has them. */
    private static Source read(
            String file, Path path, Function<String, Path> places, Function<String, Path> bases)
            throws IOException {
        Map<String, Path> paths = new HashMap<>();
        PlatformReader.Result parsed =
                parse(file, path, name -> Files.exists(paths.computeIfAbsent(name, places)), bases);
        parsed.bases().forEach(name -> paths.put(name, bases.apply(name)));
        return new Source(
                path.toAbsolutePath(),
                (int) Files.getAttribute(path, "unix:uid"),
                parsed,
                paths,
                Map.of(),
                Map.of(),
                false);
    }

    private static PlatformReader.Result parse(
            String file, Path path, Predicate<String> exists, Function<String, Path> bases)
            throws IOException {
        Diagnostics diagnostics = new Diagnostics();
        return PlatformReader.open(
                        file,
                        TextFile.read(path, YamlReader.MAX_BYTES),
                        exists,
                        name -> BaseFile.text(bases.apply(name)),
                        diagnostics)
                .orElseThrow(() -> invalid(diagnostics));
    }

    private static IOException invalid(Diagnostics errors) {
        return new IOException(
                "the platform file is not valid\n" + errors.render().stripTrailing());
    }

    private Path path(String name) {
        return Objects.requireNonNull(paths.get(name), name);
    }

    /**
     * Returns what a path in the file names. The symbolic links on the way are resolved only if
     * they are root's or those of the file's author, who decides what runs as root anyway.
     */
    SourceTree tree(String name) throws IOException {
        Path path = path(name);
        Path real = path.toRealPath();
        // A bundle has exactly the files of its release, whichever version has written it.
        boolean bundled = path.endsWith(key(name) + "/" + path.getFileName());
        return new SourceTree(
                !real.equals(path) && isTrusted(path) ? real : path,
                String.valueOf(path.getFileName()),
                !bundled);
    }

    /**
     * Returns the warnings about the local files. Those of a bundle were given where it was
     * written.
     *
     * @throws IOException if the files cannot be copied
     */
    public List<String> warnings() throws IOException {
        List<String> warnings = new ArrayList<>();
        for (String name : new TreeSet<>(paths.keySet())) {
            SourceTree tree = tree(name);
            if (tree.filtered() && Files.isDirectory(tree.path())) {
                warnings.addAll(files(name).warnings());
            }
        }
        for (HtaccessFiles each : HtaccessFiles.of(this, contents().main())) {
            warnings.addAll(each.warnings());
        }
        return warnings;
    }

    private boolean isTrusted(Path path) throws IOException {
        return SystemAccount.otherOwner(path).orElse(author) == author;
    }

    /** Returns whether this machine belongs to a lab. */
    public static boolean isInLab() {
        return Files.exists(Path.of(LAB_MARKER));
    }

    /**
     * Like {@link #compile}, but leaves out what this machine's lab, if it is in one, does not
     * keep.
     */
    public Desired compileHere(Platform site) throws IOException {
        Set<LabPart> kept =
                Stream.of(LabPart.values())
                        .filter(part -> Files.exists(Path.of(part.marker())))
                        .collect(Collectors.toSet());
        return compile(isInLab() ? site.inLab(kept) : site);
    }

    /**
     * Reads the local files of a site, and compiles it.
     *
     * @throws IOException also if it is {@link #checked}, and the machines would refuse a part of
     *     the result
     */
    public Desired compile(Platform site) throws IOException {
        Set<Artifact> artifacts = new HashSet<>();
        for (Application application : site.applications()) {
            String reader = application.account().name();
            for (String name : application.program().localPaths()) {
                artifacts.add(artifact(name, reader));
            }
        }
        for (String name : site.entry().moveScript().stream().toList()) {
            artifacts.add(artifact(name, Account.ROOT.name()));
        }
        for (String name :
                site.entry().certificate().filter(paths::containsKey).stream().toList()) {
            checkCertificate(name);
            artifacts.add(artifact(name, Artifact.DATA_PLANE));
        }
        if (site.keepsFile()) {
            artifacts.add(bundleArtifact());
        }
        Desired desired = Desired.of(site, new LocalFiles(artifacts, texts(site)));
        if (isChecked) {
            CompiledCheck.require(desired, parsed.text());
            for (HtaccessFiles each : HtaccessFiles.of(this, site)) {
                each.require();
            }
        }
        return desired;
    }

    /** Returns the copy of the {@link #bundle} that the backups get. */
    public Artifact bundleArtifact() throws IOException {
        return bundleArtifact(bundle().manifest().digest());
    }

    static Artifact bundleArtifact(String digest) {
        return new Artifact(
                Artifact.PLATFORM_FILE, Account.ROOT.name(), digest, BUNDLED_FILE, false);
    }

    /** Returns the revision that this file becomes once a site has it. */
    public Revision revision(Desired desired, String author, boolean inLab) throws IOException {
        return Revision.of(
                author.contains(":") ? author : author + ":" + file.normalize(),
                System.currentTimeMillis(),
                parsed.text(),
                texts(desired.platform()),
                desired,
                inLab);
    }

    private Map<String, String> texts(Platform site) throws IOException {
        Map<String, String> texts = new HashMap<>(facts);
        for (String name :
                Stream.of(site.entry().haproxy(), site.entry().vcl())
                        .flatMap(Optional::stream)
                        .toList()) {
            texts.put(name, TextFile.read(path(name), MAX_CONFIGURATION_BYTES));
        }
        for (Application application : site.applications()) {
            if (application.deployment().dependencies().isPresent()) {
                texts.putAll(
                        inputs(application, files(application.program().localPaths().getFirst())));
            }
        }
        return texts;
    }

    /** Returns the text of {@link LocalFiles#inputsOf}, if the application has dependencies. */
    static Map<String, String> inputs(Application application, FileList files) throws IOException {
        Optional<Deployment.Dependencies> dependencies = application.deployment().dependencies();
        if (dependencies.isEmpty()) {
            return Map.of();
        }
        List<String> digests = new ArrayList<>();
        for (String input : dependencies.get().inputs()) {
            digests.add(
                    input
                            + "="
                            + files.digestOf(input)
                                    .orElseThrow(() ->
                                            new IOException(
                                                    "the files of %s lack %s, or ignore it; correct 'inputs' in its 'dependencies'"
                                                            .formatted(
                                                                    application.name(), input))));
        }
        return Map.of(LocalFiles.inputsOf(application.name()), String.join(" ", digests));
    }

    private void checkCertificate(String name) throws IOException {
        Path real = tree(name).path();
        String text =
                Files.isRegularFile(real)
                        ? Files.readString(real, StandardCharsets.ISO_8859_1)
                        : "";
        if (!text.contains("CERTIFICATE-----") || !text.contains("PRIVATE KEY-----")) {
            throw new IOException(
                    "%s must have the certificate and its key in PEM; join them: cat CHAIN KEY"
                            .formatted(name));
        }
    }

    private Artifact artifact(String name, String reader) throws IOException {
        return artifact(name, files(name), reader);
    }

    static Artifact artifact(String name, FileList files, String reader) throws IOException {
        SourceTree tree = files.tree();
        return new Artifact(
                name,
                reader,
                Archive.of(files, reader).manifest().digest(),
                tree.name(),
                Files.isDirectory(tree.path()));
    }
}
