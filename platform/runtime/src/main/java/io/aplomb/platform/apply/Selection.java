package io.aplomb.platform.apply;

import io.aplomb.base.Suggestions;
import io.aplomb.platform.compile.Artifact;
import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.compile.LocalFiles;
import io.aplomb.platform.model.Application;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.plan.HeldReleases;
import io.aplomb.platform.plan.Origin;
import io.aplomb.platform.plan.Plan;
import io.aplomb.platform.plan.Revision;
import io.aplomb.platform.plan.RunValue;
import io.aplomb.platform.release.Archive;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The versions of the applications that {@code apply} gives a site. They are those of the file,
 * except for an application that has been rolled back, or that the administrator has left out.
 * Immutable.
 *
 * @param source has the files of the revision
 * @param revision what the site records as its last file. It has the version from which an
 *     application was rolled back
 * @param held the releases that take the place of the revision's versions
 */
public record Selection(
        Cluster cluster,
        Source source,
        Revision revision,
        Desired desired,
        HeldReleases held,
        List<String> notes) {
    /**
     * The options of the administrator.
     *
     * @param only the only application to change
     * @param again the applications that get the file's version although they have been rolled back
     *     from it
     */
    public record Choice(Optional<String> only, Set<String> again) {
        /** The choice without options. */
        public static final Choice NONE = new Choice(Optional.empty(), Set.of());
    }

    /** Returns the whole file, whatever the site has. */
    static Selection whole(Cluster cluster, Source source, Desired desired, boolean inLab)
            throws IOException {
        return new Selection(
                cluster,
                source,
                source.revision(desired, cluster.author(), inLab),
                desired,
                HeldReleases.NONE,
                List.of());
    }

    /** Selects the versions for a compiled file. */
    public static Selection of(
            Cluster cluster, Source source, Desired desired, boolean inLab, Choice choice)
            throws IOException {
        requireKnown(desired.platform(), choice);
        Selection all = whole(cluster, source, desired, inLab);
        List<Revision> applied =
                cluster.snapshot().cluster() == null
                        ? List.of()
                        : cluster.local().read(RunValue.REVISIONS).all();
        if (applied.isEmpty() && choice.only().isPresent()) {
            throw new IOException("the whole file must be applied first; remove --only");
        } else if (applied.isEmpty()) {
            return all;
        } else if (choice.only().isEmpty()) {
            return all.holding(applied.getLast(), choice.again());
        }
        String name = choice.only().get();
        Set<String> others =
                desired.platform().applications().stream()
                        .map(Application::name)
                        .filter(other -> !other.equals(name))
                        .collect(Collectors.toSet());
        Selection one =
                all.limitedTo(name, applied.getLast()).holding(applied.getLast(), choice.again());
        return new Selection(
                cluster,
                one.source,
                one.revision,
                one.desired
                        .withoutReleaseCommands(others)
                        .keepingSecrets(new Observer(cluster).cib(), others::contains),
                one.held,
                one.notes);
    }

    private static void requireKnown(Platform site, Choice choice) throws IOException {
        List<String> known = site.applications().stream().map(Application::name).toList();
        Set<String> names = new HashSet<>(choice.again());
        choice.only().ifPresent(names::add);
        for (String name : names) {
            if (!known.contains(name)) {
                throw new IOException(
                        "the file has no application '%s'; %s"
                                .formatted(name, Suggestions.advice(name, known)));
            } else if (!choice.only().orElse(name).equals(name)) {
                throw new IOException(
                        "--only leaves out %s, which --again names; remove one of them"
                                .formatted(name));
            }
        }
    }

    /**
     * Gives the other applications the files that they have, so that the backups and the other site
     * get those too.
     */
    private Selection limitedTo(String name, Revision last) throws IOException {
        Platform site = desired.platform();
        requireNoOtherChange(site.application(name).orElseThrow(), last);
        ApplicationChange change = new ApplicationChange(cluster, name, _ -> {});
        Optional<Source> bundle =
                site.keepsFile()
                        ? Optional.of(
                                Source.readUnpacked(
                                        change.held(Source.bundleArtifact(last.bundle()))))
                        : Optional.empty();
        Source files = source;
        Revision next = revision;
        for (Application other : site.applications()) {
            if (!other.name().equals(name)) {
                next = next.with(last.files().of(other));
                for (String path :
                        bundle.isPresent() ? other.program().localPaths() : List.<String>of()) {
                    files = files.with(path, bundle.orElseThrow().files(path));
                }
            }
        }
        if (bundle.isPresent()) {
            next = next.with(new LocalFiles(Set.of(files.bundleArtifact()), Map.of()));
        }
        return new Selection(cluster, files, next, Desired.of(site, next.files()), held, notes);
    }

    /** The site records one text of the file, so it cannot have only a part of its changes. */
    private void requireNoOtherChange(Application own, Revision last) throws IOException {
        List<String> keys = new ArrayList<>(last.differences(revision));
        keys.removeIf(key -> key.startsWith("applications." + own.name() + "."));
        keys.remove(Revision.contentOf(LocalFiles.SYSTEMS));
        for (Application each : desired.platform().applications()) {
            keys.remove(Revision.contentOf(LocalFiles.inputsOf(each.name())));
            for (String path : each.program().localPaths()) {
                if (keys.remove(Revision.contentOf(path))
                        && own.program().localPaths().contains(path)
                        && isShared(path)) {
                    throw new IOException(
                            "%s shares %s with another application; remove --only"
                                    .formatted(own.name(), path));
                }
            }
        }
        if (!keys.isEmpty()) {
            throw new IOException(
                    "nothing was changed, because the file also changes %s\n  undo that in the file, or remove --only"
                            .formatted(String.join(", ", keys)));
        }
    }

    private boolean isShared(String path) {
        return desired.platform().applications().stream()
                        .filter(each -> each.program().localPaths().contains(path))
                        .count()
                > 1;
    }

    /** Keeps the rollbacks from the versions that the file still has. */
    private Selection holding(Revision last, Set<String> again) throws IOException {
        Optional<Platform> before = last.site(cluster.snapshot().self());
        Platform site = desired.platform();
        HeldReleases kept = HeldReleases.NONE;
        List<String> lines = new ArrayList<>();
        for (Map.Entry<String, Origin> each :
                cluster.local().read(RunValue.HELD_RELEASES).origins().entrySet()) {
            String name = each.getKey();
            Origin origin = each.getValue();
            Application wanted = site.application(name).orElse(null);
            Application rejected = before.flatMap(known -> known.application(name)).orElse(null);
            if (wanted == null
                    || rejected == null
                    || again.contains(name)
                    || !isSameVersion(wanted, rejected, last, origin)) {
                continue;
            }
            requireSeparable(
                    wanted, new ApplicationChange(cluster, name, _ -> {}).earlier(origin, last));
            kept = kept.with(name, origin);
            lines.add(
                    "%1$s has been rolled back, and stays so until its files change%2$s; to release the file's version: aplomb apply --again %1$s"
                            .formatted(
                                    name,
                                    wanted.hasProgramOf(rejected)
                                            ? ""
                                            : ", so it lacks the change of its commands or variables"));
        }
        return lines.isEmpty()
                ? this
                : new Selection(
                        cluster,
                        source,
                        revision,
                        withHeld(cluster, site, last, revision.files(), kept),
                        kept,
                        lines);
    }

    /**
     * Compiles a site in which some applications have earlier releases, whose release commands must
     * not run again.
     */
    static Desired withHeld(
            Cluster cluster, Platform file, Revision last, LocalFiles local, HeldReleases held)
            throws IOException {
        Platform site = file;
        LocalFiles files = local;
        for (Application each : file.applications()) {
            Origin origin = held.origins().get(each.name());
            if (origin != null) {
                site =
                        site.with(
                                each.returnedTo(
                                        new ApplicationChange(cluster, each.name(), _ -> {})
                                                .earlier(origin, last)));
                files = files.with(origin.files());
            }
        }
        return Desired.of(site, files).withoutReleaseCommands(held.origins().keySet());
    }

    /**
     * If the rollback has restored no files, the fault was in the commands or variables, and their
     * change corrects it.
     */
    private boolean isSameVersion(
            Application wanted, Application rejected, Revision last, Origin origin) {
        Set<Artifact> files = last.files().of(rejected).artifacts();
        return revision.files().of(wanted).artifacts().equals(files)
                && (!origin.files().artifacts().equals(files) || wanted.hasProgramOf(rejected));
    }

    /** Applications with the same account and path have one copy of their files. */
    private void requireSeparable(Application wanted, Application earlier) throws IOException {
        boolean sharesCopy =
                desired.platform().applications().stream()
                        .filter(other ->
                                !other.name().equals(wanted.name())
                                        && other.account().equals(wanted.account()))
                        .anyMatch(other ->
                                !Collections.disjoint(
                                        other.program().localPaths(),
                                        earlier.program().localPaths()));
        if (sharesCopy || !earlier.account().name().equals(wanted.account().name())) {
            throw new IOException(
                    "%1$s has been rolled back, and cannot stay so with its account in this file\n  change its files, or add: --again %1$s"
                            .formatted(wanted.name()));
        }
    }

    /** Returns a plan that also says which applications stay rolled back. */
    public Plan noted(Plan plan) {
        Plan result = plan;
        for (String note : notes) {
            result = result.withNote(note);
        }
        return result;
    }

    /**
     * Returns the archive of a copy. One that the source lacks comes from this machine's releases.
     */
    Archive archive(Artifact artifact) throws IOException {
        if (source.paths().containsKey(artifact.source()) && !artifact.isForBackup()) {
            Archive archive = source.archive(artifact);
            if (archive.manifest().digest().equals(artifact.digest())) {
                return archive;
            }
        }
        return artifact.isForBackup()
                ? source.archive(artifact)
                : new ApplicationChange(cluster, "", _ -> {}).unpacked(artifact);
    }
}
