package io.aplomb.platform.apply;

import io.aplomb.cluster.model.Element;
import io.aplomb.platform.compile.Artifact;
import io.aplomb.platform.compile.Background;
import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.compile.LocalFiles;
import io.aplomb.platform.compile.PlatformOperation;
import io.aplomb.platform.model.Account;
import io.aplomb.platform.model.Application;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.model.Program;
import io.aplomb.platform.node.Extraction;
import io.aplomb.platform.node.Releases;
import io.aplomb.platform.plan.ApplicationPlanner;
import io.aplomb.platform.plan.Health;
import io.aplomb.platform.plan.HeldReleases;
import io.aplomb.platform.plan.Observed;
import io.aplomb.platform.plan.Origin;
import io.aplomb.platform.plan.Plan;
import io.aplomb.platform.plan.Revision;
import io.aplomb.platform.plan.Rollback;
import io.aplomb.platform.plan.RunValue;
import io.aplomb.platform.plan.Step;
import io.aplomb.platform.release.Archive;
import io.aplomb.platform.release.FileList;
import io.aplomb.platform.release.HashCache;
import io.aplomb.platform.release.SourceTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A change of one application, for which the last file that was applied describes the platform. The
 * caller holds the {@link RunLock}. It can be repeated after an interruption.
 *
 * @param out receives the lines of the progress
 */
public record ApplicationChange(Cluster cluster, String name, Consumer<String> out) {
    private static final Applier.Options OPTIONS =
            new Applier.Options(_ -> false, List.of(), true, false);

    /** Returns the application as the last file has it. */
    public Application application() throws IOException {
        return application(lastRevision());
    }

    /** Returns this site as the last file has it. */
    static Platform site(Cluster cluster) throws IOException {
        String self = cluster.snapshot().self();
        return lastRevision(cluster)
                .site(self)
                .orElseThrow(() ->
                        new IOException(
                                "the last file that was applied lacks %s; run: aplomb apply"
                                        .formatted(self)));
    }

    /** Returns the release command of the release in use, which a rollback may have chosen. */
    Optional<PlatformOperation.RunRelease> releaseCommand() throws IOException {
        Revision last = lastRevision();
        Application wanted = application(last);
        LocalFiles files = last.files();
        Origin held = cluster.local().read(RunValue.HELD_RELEASES).origins().get(name);
        if (held != null) {
            wanted = wanted.returnedTo(earlier(held, last));
            files = files.with(held.files());
        }
        return Desired.of(last.site(self()).orElseThrow().with(wanted), files)
                .only(wanted, false)
                .releases()
                .stream()
                .findFirst();
    }

    private String self() throws IOException {
        return cluster.snapshot().self();
    }

    private Revision lastRevision() throws IOException {
        return lastRevision(cluster);
    }

    private static Revision lastRevision(Cluster cluster) throws IOException {
        List<Revision> all = cluster.local().read(RunValue.REVISIONS).all();
        if (all.isEmpty()) {
            throw new IOException(
                    "this version of Aplomb has applied no file yet; run: aplomb apply");
        }
        return all.getLast();
    }

    private Application application(Revision revision) throws IOException {
        String self = self();
        return revision.site(self)
                .flatMap(site -> site.application(name))
                .orElseThrow(() ->
                        new IOException(
                                "the last file that was applied lacks %s or %s; run: aplomb apply"
                                        .formatted(name, self)));
    }

    /** Returns the present copy of the application's files, or of its web archive or image. */
    public Artifact files() throws IOException {
        Revision revision = lastRevision();
        Application application = application(revision);
        List<String> paths = application.program().localPaths();
        // The files of an agent are read by root.
        if (paths.isEmpty()
                || application.program() instanceof Program.Agent
                || application.account().name().equals(Account.ROOT.name())) {
            throw new IOException(
                    "%s has no files that only an account other than root uses; release it with aplomb apply"
                            .formatted(name));
        }
        return revision.files().of(application).artifacts().stream()
                .filter(copy -> copy.source().equals(paths.getLast()))
                .findFirst()
                .orElseThrow();
    }

    /**
     * Releases other {@link #files}, as {@code apply} would.
     *
     * @param tree it has the name of the present copy
     */
    public void release(SourceTree tree, String author, String commit)
            throws IOException, InterruptedException {
        if (!Health.isActive(cluster.snapshot())) {
            throw new IOException("this is the standby site; run the command at the active one");
        }
        Revision last = lastRevision();
        Application application = application(last);
        Artifact present = files();
        Platform site = last.site(self()).orElseThrow();
        FileList files =
                withoutCertificate(
                        FileList.scan(tree, HashCache.none()),
                        last.files().certificate(site.entry()),
                        present);
        HtaccessFiles rules = new HtaccessFiles(application, files);
        rules.require();
        Stream.concat(files.warnings().stream(), rules.warnings().stream())
                .forEach(warning -> out.accept("Warning: " + warning));
        Set<Artifact> artifacts =
                new HashSet<>(Set.of(Source.artifact(present.source(), files, present.reader())));
        Map<String, Archive> archives =
                new HashMap<>(Map.of(present.source(), Archive.of(files, present.reader())));
        requireOwn(site, present);
        for (Artifact bundle :
                last.files().artifacts().stream().filter(Artifact::isForBackup).toList()) {
            Source source = Source.readUnpacked(held(bundle)).with(present.source(), files);
            artifacts.add(source.bundleArtifact());
            archives.put(bundle.source(), source.archive(bundle));
        }
        Map<String, String> texts = new HashMap<>(new Observer(cluster).systems(site));
        texts.putAll(Source.inputs(application, files));
        Revision next =
                new Revision(
                        author,
                        System.currentTimeMillis(),
                        last.text(),
                        last.files().with(new LocalFiles(artifacts, texts)),
                        last.lab());
        Desired desired = Desired.of(site, next.files()).only(application, true);
        Changes changes =
                new Changes(
                        cluster,
                        copy ->
                                archives.containsKey(copy.source())
                                        ? archives.get(copy.source())
                                        : unpacked(copy),
                        desired,
                        OPTIONS,
                        out);
        Observed observed = new Observer(cluster).observeAll(desired);
        Plan plan = new ApplicationPlanner(name, desired, observed).release();
        List<Step> steps = steps(plan);
        new ReleaseNotice(cluster, author, Map.of(name, commit))
                .around(
                        observed.cib(),
                        steps,
                        () -> {
                            changes.run(observed, List.of(), steps, false);
                            finish(desired, observed, plan, Origin.of(next, application, commit));
                        });
        hold(known -> known.without(name));
        cluster.local().update(RunValue.REVISIONS, known -> known.with(next));
        new OtherSite(cluster, out).record(known -> known.released(next, name, commit));
        changes.prune(observed);
        out.accept(
                plan.changes().isEmpty()
                        ? "No changes: %s has these files.".formatted(name)
                        : "Released %s.".formatted(name));
    }

    /** The entry's certificate may lie among the files of a copy, as it did for {@code apply}. */
    private static FileList withoutCertificate(
            FileList files, Optional<Artifact> certificate, Artifact copy) throws IOException {
        if (certificate.isEmpty()) {
            return files;
        }
        Path root = Path.of("/");
        Path relative =
                root.resolve(copy.source())
                        .normalize()
                        .relativize(root.resolve(certificate.get().source()).normalize());
        return files.withoutCertificate(
                files.tree().path().resolve(relative).normalize(),
                String.join(
                        "",
                        files.texts(certificate.get().name(), FileList.MAX_KEY_BYTES).values()));
    }

    /** The next rebuild would give these files to every application that names their path. */
    private void requireOwn(Platform site, Artifact files) throws IOException {
        for (Application other : site.applications()) {
            if (!other.name().equals(name)
                    && other.program().localPaths().contains(files.source())) {
                throw new IOException(
                        "%s shares its files with %s; release both with aplomb apply"
                                .formatted(name, other.name()));
            }
        }
    }

    /**
     * Returns to the files, commands, workers, jobs and variables of an earlier release. A failure
     * undoes only its own step, because the present release is known to be bad.
     */
    void returnTo(Origin origin) throws IOException, InterruptedException {
        returnTo(origin, this::unpacked);
        new OtherSite(cluster, out)
                .record(known -> known.bundle().isEmpty() ? known : known.returnedTo(name, origin));
    }

    void returnTo(Origin origin, Archives archives) throws IOException, InterruptedException {
        Revision last = lastRevision();
        Application present = application(last);
        Application earlier = earlier(origin, last);
        if (!earlier.account().name().equals(present.account().name())) {
            throw new IOException(
                    "that release had the account %s; apply its platform file instead"
                            .formatted(earlier.account().name()));
        }
        Application wanted = present.returnedTo(earlier);
        Desired desired =
                Desired.of(
                                last.site(self()).orElseThrow().with(wanted),
                                last.files().with(origin.files()))
                        .only(wanted, false);
        Observed observed = new Observer(cluster).observeAll(desired);
        Plan plan = new ApplicationPlanner(name, desired, observed).rollback();
        StepRunner runner = new Changes(cluster, archives, desired, OPTIONS, out).runner(true);
        List<Step> steps = steps(plan);
        new ReleaseNotice(cluster, cluster.author(), Map.of(name, origin.commit()))
                .around(
                        observed.cib(),
                        Health.isActive(observed.snapshot()) ? steps : List.of(),
                        () -> {
                            for (Step step : steps) {
                                runBack(step, runner);
                            }
                            finish(desired, observed, plan, origin.by(cluster.author()));
                            boolean isOfTheFile =
                                    present.hasProgramOf(earlier)
                                            && last.files()
                                                    .of(present)
                                                    .artifacts()
                                                    .equals(origin.files().artifacts());
                            hold(known ->
                                    isOfTheFile ? known.without(name) : known.with(name, origin));
                        });
    }

    private void hold(UnaryOperator<HeldReleases> change) throws IOException {
        if (cluster.local().canStore(RunValue.HELD_RELEASES)) {
            cluster.local().update(RunValue.HELD_RELEASES, change);
        }
    }

    private void runBack(Step step, StepRunner runner) throws IOException, InterruptedException {
        out.accept(step.description());
        if (step instanceof Step.Replace replace) {
            new Rollout(cluster, name, out).replace(replace);
        } else {
            runner.run(step);
        }
    }

    /** This machine may have joined since then. */
    Application earlier(Origin origin, Revision last) throws IOException {
        for (String machine : last.site(self()).orElseThrow().machines().keySet()) {
            Optional<Application> found =
                    last.site(origin.file(), machine).flatMap(site -> site.application(name));
            if (found.isPresent()) {
                return found.get();
            }
        }
        throw new IOException(
                "the file of that release has none of the present machines, or is no longer valid; see it with: aplomb app releases %s NUMBER"
                        .formatted(name));
    }

    private static List<Step> steps(Plan plan) throws IOException {
        List<String> obstacles = new ArrayList<>(plan.obstacles());
        plan.confirmations().forEach(confirmation -> obstacles.add(confirmation.consequence()));
        if (!obstacles.isEmpty()) {
            throw new IOException("nothing was changed:\n  " + String.join("\n  ", obstacles));
        }
        return plan.changes();
    }

    private void finish(Desired desired, Observed observed, Plan plan, Origin origin)
            throws IOException {
        Element cib = new Observer(cluster).cib();
        Set<String> resources = new HashSet<>(desired.resources());
        Background.of(observed.cib(), name).forEach(former -> resources.add(former.id()));
        // What an interrupted apply has changed elsewhere stays unfinished.
        Rollback unfinished = observed.unfinished();
        cluster.local()
                .update(
                        RunValue.ROLLBACK,
                        _ ->
                                unfinished.equals(Rollback.NONE)
                                        ? unfinished
                                        : unfinished.without(resources));
        cluster.local()
                .applications()
                .record(history ->
                        history.with(name, cib, Optional.of(origin), System.currentTimeMillis()));
        new Definitions(cluster).removeFormerSecrets();
        plan.notes().forEach(note -> out.accept("Note: " + note));
    }

    /** Returns the archive of a copy that this machine has, for a machine that lacks it. */
    Archive unpacked(Artifact artifact) throws IOException {
        SourceTree tree =
                new SourceTree(
                        held(artifact).directory().toRealPath().resolve(artifact.name()),
                        artifact.name(),
                        false);
        return Archive.of(FileList.scan(tree, HashCache.none()), artifact.reader());
    }

    Extraction.Release held(Artifact artifact) throws IOException {
        Extraction.Release release = Releases.local(artifact.digest());
        if (!Files.isDirectory(release.directory())) {
            throw new IOException(
                    "%s lacks %s (%s); run the command on a machine that has it"
                            .formatted(self(), artifact.source(), artifact.digest()));
        }
        return release;
    }
}
