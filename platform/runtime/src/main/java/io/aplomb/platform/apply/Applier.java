package io.aplomb.platform.apply;

import io.aplomb.api.platform.ClusterOverview;
import io.aplomb.base.Suggestions;
import io.aplomb.cluster.model.Element;
import io.aplomb.platform.apply.ApplyRequest.Apply;
import io.aplomb.platform.apply.ApplyRequest.Follow;
import io.aplomb.platform.apply.ApplyRequest.Replace;
import io.aplomb.platform.apply.ApplyRequest.Restore;
import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.compile.NetworkPolicy;
import io.aplomb.platform.compile.PlatformOperation;
import io.aplomb.platform.compile.Task;
import io.aplomb.platform.model.Application;
import io.aplomb.platform.plan.AppliedFile;
import io.aplomb.platform.plan.ClusterChange;
import io.aplomb.platform.plan.Health;
import io.aplomb.platform.plan.Observed;
import io.aplomb.platform.plan.Origin;
import io.aplomb.platform.plan.Plan;
import io.aplomb.platform.plan.Rebuild;
import io.aplomb.platform.plan.Revision;
import io.aplomb.platform.plan.Rollback;
import io.aplomb.platform.plan.RunValue;
import io.aplomb.platform.plan.Step;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One run of {@code aplomb apply} at one site. Not thread-safe. */
public final class Applier {
    /** The indentation of the lines that belong to a step. */
    public static final String INDENT = "      ";

    private static final Duration JOIN_LIMIT = Duration.ofMinutes(2);

    /** A snapshot can be a second old, and a node needs a moment to appear in it. */
    private static final Duration REFRESH_LIMIT = Duration.ofSeconds(10);

    private static final Duration START_LIMIT = Duration.ofSeconds(30);
    private static final Duration HEALTH_LIMIT = Duration.ofSeconds(30);

    private final Cluster cluster;
    private final Source source;
    private final Options options;
    private final Consumer<String> out;

    private final Set<Plan.Confirmation> confirmed = new HashSet<>();

    /** The steps that have changed the members or the link, which no rollback undoes. */
    private final List<Step> membership = new ArrayList<>();

    /** The compiled file, and then what its {@link Selection} has made of it. */
    private Desired desired;

    private Archives archives;

    /** Null until the lock is taken. A cluster that is yet to be formed has no store for it. */
    private @Nullable RunLock lock;

    /**
     * A confirmed plan, for which the members are as they must be.
     *
     * @param formerCib the configuration before any change of the members
     */
    private record Prepared(Element formerCib, Observed observed, Plan plan) {}

    /**
     * The choices of the administrator.
     *
     * @param consent tests whether a confirmation is given; it may ask
     * @param overwrite the data directories, as {@code NODE:DIRECTORY}, that a replica may replace
     * @param rollBack whether the steps are undone if one fails
     * @param inLab whether this is a lab, in which missing secrets are generated
     * @param observer surrounds each change of the plan
     */
    public record Options(
            Predicate<Plan.Confirmation> consent,
            List<String> overwrite,
            boolean rollBack,
            boolean inLab,
            StepObserver observer) {
        /** Creates the choices of a run that nothing observes. */
        public Options(
                Predicate<Plan.Confirmation> consent,
                List<String> overwrite,
                boolean rollBack,
                boolean inLab) {
            this(consent, overwrite, rollBack, inLab, (step, work) -> work.run(step));
        }
    }

    /** The execution of one step. */
    public interface StepWork {
        /** Runs the step, and fails if it does. */
        void run(Step step) throws IOException, InterruptedException;
    }

    /** The observer of a run's changes. Steps that overlap call it from several threads. */
    public interface StepObserver {
        /** Calls the work once. The step has not ended until this returns. */
        void around(Step step, StepWork work) throws IOException, InterruptedException;
    }

    /**
     * Prepares a run.
     *
     * @param out receives the lines of the progress
     */
    public Applier(
            Cluster cluster,
            Source source,
            Desired desired,
            Options options,
            Consumer<String> out) {
        this.cluster = cluster;
        this.source = source;
        this.desired = desired;
        this.options = options;
        this.out = out;
        this.archives = source;
    }

    private Changes changes() {
        return new Changes(cluster, archives, desired, options, out);
    }

    /** Runs {@link Apply}, for applications without Git commits. */
    public void apply() throws IOException, InterruptedException {
        run(new Apply(Map.of()));
    }

    /**
     * Carries out a request. Call it only once.
     *
     * @throws IOException if it cannot, with the reason and the state in which it has left things
     */
    public void run(ApplyRequest request) throws IOException, InterruptedException {
        if (request instanceof Follow) {
            change(
                    request,
                    prepare(request, Optional.empty()),
                    Selection.whole(cluster, source, desired, options.inLab()),
                    true);
            return;
        }
        if (request instanceof Replace it) {
            requireKnown(it.machines());
        }
        cluster.poll(START_LIMIT, this::newClusterProblem);
        try {
            apply(request);
        } finally {
            if (lock != null) {
                lock.close();
            }
        }
        new OtherSite(cluster, out).awaitStandby();
    }

    private void takeLock(ApplyRequest request) throws IOException, InterruptedException {
        if (lock == null) {
            lock =
                    cluster.lock(
                            switch (request) {
                                case Apply _, Follow _ -> "apply";
                                case Replace _ -> "machine replace";
                                case Restore _ -> "rebuild";
                            });
        }
    }

    /**
     * Observes, plans and confirms, and repeats that after each change of the link or the members.
     *
     * @param revision what is to be compared with the files that have been applied, if anything
     */
    private Prepared prepare(ApplyRequest request, Optional<Revision> revision)
            throws IOException, InterruptedException {
        Element formerCib = null;
        boolean formed = false;
        while (true) {
            Observed observed = new Observer(cluster).observeAll(desired);
            Plan plan = plan(request, observed);
            if (formerCib == null) {
                formerCib = observed.cib();
                if (revision.isPresent()) {
                    plan = cluster.local().read(RunValue.REVISIONS).guard(plan, revision.get());
                }
                if (request instanceof Replace || request instanceof Restore) {
                    out.accept("Plan:");
                    plan.steps().forEach(each -> out.accept(INDENT + each.description()));
                }
            }
            confirm(plan);
            List<Step> steps = plan.membership();
            if (formed || steps.isEmpty()) {
                return new Prepared(formerCib, observed, plan);
            } else if (membership.isEmpty()
                    && steps.stream().anyMatch(Step.Unlink.class::isInstance)) {
                unlink(steps.getFirst());
            } else {
                formCluster(steps, request instanceof Restore);
                takeLock(request);
                formed = true;
            }
        }
    }

    private Selection select(ApplyRequest request) throws IOException {
        Selection selection =
                switch (request) {
                    case Apply it ->
                            Selection.of(cluster, source, desired, options.inLab(), it.choice());
                    case Replace _ ->
                            Selection.of(
                                    cluster,
                                    source,
                                    desired,
                                    options.inLab(),
                                    Selection.Choice.NONE);
                    case Follow _, Restore _ ->
                            Selection.whole(cluster, source, desired, options.inLab());
                };
        desired = selection.desired();
        archives = selection::archive;
        return selection;
    }

    private void apply(ApplyRequest request) throws IOException, InterruptedException {
        if (cluster.snapshot().cluster() != null) {
            takeLock(request);
        }
        Selection selection = select(request);
        Revision revision = selection.revision();
        boolean standby = !Health.isActive(cluster.snapshot());
        if (standby && !(request instanceof Replace) && desired.platform().link().isPresent()) {
            new OtherSite(cluster, out).requireApplied(revision);
        }
        Prepared prepared =
                prepare(
                        request,
                        lock == null || standby ? Optional.empty() : Optional.of(revision));
        Observed observed = prepared.observed();
        Plan plan = prepared.plan();
        NetworkPolicy wanted = NetworkPolicy.of(desired.platform());
        if (!plan.changes().isEmpty()
                && observed.network()
                        .filter(known ->
                                known.firewall() == wanted.firewall()
                                        && known.encryption() == wanted.encryption())
                        .isPresent()) {
            new NetworkChange(cluster).verify(wanted, !membership.isEmpty());
        }
        change(request, prepared, selection, standby);
        if (desired.platform().link().isPresent() && !plan.isPartial()) {
            List<String> names =
                    Stream.concat(
                                    options.overwrite().stream(),
                                    confirmed.stream().map(Plan.Confirmation::name))
                            .distinct()
                            .toList();
            new OtherSite(cluster, out)
                    .record(_ ->
                            new AppliedFile(
                                    revision.bundle(),
                                    revision.author(),
                                    names,
                                    request.commits(),
                                    selection.held().origins()));
        }
        report(
                request,
                selection.noted(plan),
                observed.machines().size() == Changes.present(observed).size());
    }

    /** Runs the changes. Only the active site reports a release. */
    private void change(
            ApplyRequest request, Prepared prepared, Selection selection, boolean standby)
            throws IOException, InterruptedException {
        Observed observed = prepared.observed();
        Plan plan = prepared.plan();
        new ReleaseNotice(cluster, selection.revision().author(), request.commits())
                .around(
                        prepared.formerCib(),
                        standby ? List.of() : plan.changes(),
                        () -> {
                            changes()
                                    .run(
                                            observed,
                                            membership,
                                            plan.changes(),
                                            request instanceof Restore);
                            finish(observed, plan, selection, request.commits());
                        });
    }

    /** Makes the new state the one to which the next rollback returns. */
    private void finish(
            Observed before, Plan plan, Selection selection, Map<String, String> commits)
            throws IOException {
        Revision revision = selection.revision();
        cluster.confirmLock();
        for (String machine : Changes.present(before)) {
            new CatchUp(cluster, machine).cancel();
        }
        Element cib = new Observer(cluster).cib();
        Map<String, Origin> origins = new HashMap<>(selection.held().origins());
        for (Application application : desired.platform().applications()) {
            origins.computeIfAbsent(
                    application.name(),
                    name -> Origin.of(revision, application, commits.getOrDefault(name, "")));
        }
        cluster.local()
                .applications()
                .record(history -> history.withAll(cib, origins, System.currentTimeMillis()));
        // A hold refers to the last revision, so it must end before that is replaced.
        cluster.local().update(RunValue.HELD_RELEASES, _ -> selection.held());
        cluster.local().update(RunValue.REVISIONS, known -> known.with(revision));
        cluster.local().update(RunValue.ROLLBACK, _ -> Rollback.NONE);
        new Definitions(cluster).removeFormerSecrets();
        // The masking commands run after a partial plan, in builds that no resource refers to.
        if (!plan.changes().isEmpty() && !plan.isPartial()) {
            changes().prune(before);
        }
    }

    private void requireKnown(Set<String> machines) throws IOException {
        Set<String> known = desired.platform().machines().keySet();
        for (String each : machines) {
            if (!known.contains(each)) {
                throw new IOException(
                        "this site has no machine '%s'; %s"
                                .formatted(each, Suggestions.advice(each, known)));
            }
        }
    }

    /**
     * Gives clean machines the data of some backups, and runs the release commands and then the
     * masking commands. The rebuild must be {@linkplain Rebuild#dataOnly only of the data}.
     */
    public void restoreMasked(Rebuild backups) throws IOException, InterruptedException {
        run(new Restore(backups));
        for (Task mask : desired.masks()) {
            out.accept("Masking the data of " + mask.application());
            new TaskRunner(cluster, line -> out.accept(INDENT + line))
                    .run(
                            desired.platform()
                                    .application(mask.application())
                                    .orElseThrow()
                                    .on()
                                    .getFirst(),
                            mask);
        }
    }

    private void confirm(Plan plan) throws IOException {
        for (Plan.Confirmation each : plan.confirmations()) {
            if (confirmed.add(each) && !options.consent().test(each)) {
                throw new IOException(
                        "%s was changed, because %s\n  to accept that, add: --confirm %s"
                                .formatted(
                                        membership.isEmpty() ? "nothing" : "nothing else",
                                        each.consequence(),
                                        each.name()));
            }
        }
    }

    /**
     * Returns why a cluster without resources is not ready yet, if it is not. The daemon finishes a
     * change of the members that an interrupted run has begun, which takes a moment.
     */
    private Optional<String> newClusterProblem() throws IOException {
        ClusterOverview overview = cluster.snapshot().cluster();
        if (overview == null || !overview.resources().isEmpty()) {
            return Optional.empty();
        }
        boolean allOnline =
                overview.nodes().stream()
                        .allMatch(node -> node.state() == ClusterOverview.NodeState.ONLINE);
        if (allOnline && overview.trouble().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("the cluster is starting");
    }

    private Plan plan(ApplyRequest request, Observed observed) throws IOException {
        Plan plan =
                switch (request) {
                    case Apply _, Follow _ -> Plan.of(desired, observed, options.inLab(), Set.of());
                    case Replace it -> Plan.of(desired, observed, options.inLab(), it.machines());
                    case Restore it -> Plan.of(desired, observed, options.inLab(), it.backups());
                };
        if (!plan.obstacles().isEmpty()) {
            throw new IOException(
                    "the platform cannot be applied:\n  " + String.join("\n  ", plan.obstacles()));
        } else if (request instanceof Follow && !plan.membership().isEmpty()) {
            throw new IOException(
                    "an administrator must %s; apply the file at this site"
                            .formatted(plan.membership().getLast().description()));
        }
        return plan;
    }

    private void unlink(Step step) throws IOException, InterruptedException {
        out.accept("[site] " + step.description());
        membership.add(step);
        changes().runner(false).run(step);
        cluster.await(
                JOIN_LIMIT,
                () ->
                        Optional.ofNullable(cluster.snapshot().cluster())
                                .map(ClusterOverview::site)
                                .map(site -> "the site is still linked to " + site.peer()));
    }

    /** Machines stay in the cluster if a later step fails, so the next run asks for no token. */
    private void formCluster(List<Step> steps, boolean restoring)
            throws IOException, InterruptedException {
        for (Step step : steps) {
            if (step instanceof Step.Perform(PlatformOperation.RotateKeys _)) {
                // A rotation would lock out a new member that is not online yet.
                awaitMembers();
            }
            out.accept("[cluster] " + step.description());
            if (!(step instanceof Step.CheckFiles)) {
                membership.add(step);
            }
            try {
                changes().runner(false).run(step);
            } catch (IOException failed) {
                if (step instanceof Step.Perform) {
                    throw new IOException(
                            failed.getMessage() + "\n" + Changes.withoutRollback(restoring),
                            failed);
                }
                // The daemon may just have finished this step for an interrupted run.
                if (!(step instanceof Step.Change it)
                        || cluster.poll(REFRESH_LIMIT, () -> missingMember(it)).isPresent()) {
                    throw failed;
                }
            }
        }
        awaitMembers();
    }

    private void awaitMembers() throws IOException, InterruptedException {
        cluster.await(
                JOIN_LIMIT, () -> Health.clusterProblem(desired.platform(), cluster.snapshot()));
    }

    private Optional<String> missingMember(Step.Change step) throws IOException {
        List<String> members =
                Optional.ofNullable(cluster.snapshot().cluster()).stream()
                        .flatMap(each -> each.nodes().stream())
                        .map(ClusterOverview.NodeStatus::name)
                        .toList();
        return step.change().newMembers().stream()
                .map(ClusterChange.Machine::name)
                .filter(each -> !members.contains(each))
                .findFirst();
    }

    private void report(ApplyRequest request, Plan plan, boolean allPresent)
            throws IOException, InterruptedException {
        String name = desired.platform().name();
        out.accept(
                plan.changes().isEmpty()
                        ? "No changes: %s matches the file.".formatted(name)
                        : "Applied %d change(s) to %s.".formatted(plan.changes().size(), name));
        EntryCertificate.Result certificate =
                plan.isPartial()
                        ? EntryCertificate.Result.COMPLETE
                        : new EntryCertificate(cluster, desired.platform()).obtain(out);
        if (!plan.isPartial()) {
            boolean settled = plan.changes().isEmpty() || certificate.problem().isPresent();
            Duration limit = settled || !allPresent ? Duration.ZERO : HEALTH_LIMIT;
            Optional<String> _ =
                    cluster.poll(
                            limit,
                            () ->
                                    Health.problems(desired, cluster.snapshot()).stream()
                                            .findFirst());
            List<String> problems = Health.problems(desired, cluster.snapshot());
            problems.forEach(each -> out.accept("Warning: " + each));
            if (problems.isEmpty() && Health.isActive(cluster.snapshot())) {
                for (Application each : desired.platform().applications()) {
                    URI url = desired.publicUrl(each);
                    if (certificate.missing().stream()
                            .noneMatch(host -> host.equalsIgnoreCase(url.getHost()))) {
                        out.accept("%s is at %s".formatted(each.name(), url));
                    }
                }
            }
        }
        plan.notes().forEach(each -> out.accept("Note: " + each));
        if (!plan.isPartial() && desired.address().isPresent()) {
            // An interrupted run can leave an address that matches the file, and fails to start.
            cluster.await(REFRESH_LIMIT, new EntryAddress(cluster, Desired.ADDRESS)::problem);
            if (desired.ipv6Address().isPresent()) {
                cluster.await(
                        REFRESH_LIMIT, new EntryAddress(cluster, Desired.IPV6_ADDRESS)::problem);
            }
        }
        // After a loss, the DNS is moved once the new machines serve.
        if (certificate.problem().isPresent() && request instanceof Apply) {
            throw new IOException(certificate.problem().get());
        }
    }
}
