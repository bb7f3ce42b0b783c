package io.aplomb.platform.plan;

import io.aplomb.platform.compile.Artifact;
import io.aplomb.platform.compile.DataOperations;
import io.aplomb.platform.compile.Definition;
import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.compile.PlatformOperation;
import io.aplomb.platform.compile.Requirement;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.model.SiteLink;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The comparison of a platform with a cluster. Not thread-safe.
 *
 * <p>Everything is added before it is used, and removed after its last use:
 *
 * <pre>
 *  former site -> lost machines -> new machines, firewall, secrets, accounts, copies of files
 *    -> database, volume -> routes to the database -> builds, release commands
 *    -> workers -> new instances -> changed instances
 *    -> balancers -> address -> former balancers -> jobs
 *    -> former instances and their routes
 *    -> former data services -> former machines -> backup of the platform file
 * </pre>
 *
 * The plan depends only on the observed state, so a new plan continues an interrupted one.
 */
final class Planner {
    private final Desired desired;
    private final Observed observed;
    private final Platform platform;
    private final boolean inLab;
    private final Draft draft;
    private final DataOperations operations;

    Planner(Draft draft, boolean inLab) {
        this.draft = draft;
        this.desired = draft.desired;
        this.observed = draft.observed;
        this.platform = desired.platform();
        this.inLab = inLab;
        this.operations = new DataOperations(platform);
    }

    Plan plan() {
        MachineSteps machines = new MachineSteps(draft);
        RemovalSteps removals = new RemovalSteps(draft);
        Optional<Step> unlink = new UnlinkSteps(draft).plan();
        if (unlink.isPresent()) {
            machines.check(true);
            new AbsenceSteps(draft).adapt(List.of(unlink.get()));
            draft.notes.add("the other changes are planned once the site is unlinked");
            return new Plan(
                    List.of(unlink.get()),
                    List.of(),
                    draft.confirmations,
                    draft.obstacles,
                    draft.notes,
                    true);
        }
        List<Step> membership = new ArrayList<>(removals.ofLostMachines());
        NetworkSteps network = new NetworkSteps(draft);
        network.admission().ifPresent(step -> membership.addFirst(step));
        membership.addAll(machines.membership());
        removals.rotation().ifPresent(membership::add);
        network.begin();
        timing();
        new ClientAccess(draft).check();
        boolean partial = platform.isRecoverySite() && !observed.isLinked();
        List<PlatformOperation> backups = new ArrayList<>(new BackupSteps(draft).operations());
        // A machine that leaves has no copy of the file, and so must not be asked for its backup.
        List<PlatformOperation> last =
                backups.isEmpty() ? List.of() : List.of(backups.removeLast());
        if (partial) {
            link();
        } else {
            changes(backups);
        }
        removals.ofLiveMachines();
        network.end();
        performAll(last);
        new RebuildSteps(draft).refuseOnceComplete(last);
        machines.check(!membership.isEmpty() || !draft.changes.isEmpty());
        new AbsenceSteps(draft).adapt(membership);
        return new Plan(
                membership,
                draft.changes,
                draft.confirmations,
                draft.obstacles,
                draft.notes,
                partial || isDataOnly());
    }

    private boolean isDataOnly() {
        return draft.rebuild.filter(Rebuild::dataOnly).isPresent();
    }

    private void changes(List<PlatformOperation> backups) {
        DataSteps data = new DataSteps(draft);
        InstanceSteps instances = new InstanceSteps(draft);
        FileSteps files = new FileSteps(draft);
        DeploymentSteps deployment = new DeploymentSteps(draft);
        RebuildSteps rebuild = new RebuildSteps(draft);
        secrets(rebuild.begin());
        if (!inLab) {
            new DataSteps(draft).confirmEngine();
            new AlertSteps(draft).testRecipients();
        }
        accounts();
        files.accessLogs();
        draft.upload(artifact -> !artifact.isForBackup());
        data.create();
        new ValkeySteps(draft).create();
        if (isShared()) {
            performAll(operations.siteData(desired.sharedSecrets()));
        }
        files.routeToDatabase();
        deployment.build();
        new DirectorySteps(draft).beforeRollout();
        deployment.release();
        if (isDataOnly()) {
            return;
        }
        deployment.consumers();
        draft.upload(Artifact::isForBackup);
        if (platform.entry().balanced()) {
            files.suspendHealthPages(instances.withChangedChecks());
            instances.startAndReplace();
            // A balancer orders its certificate at once, and the authority calls the address.
            boolean addressFirst =
                    desired.acmeDirectory().isPresent()
                            && Definition.find(observed.cib(), Desired.ADDRESS).isEmpty();
            if (addressFirst) {
                address();
            }
            files.balancers();
            if (!addressFirst) {
                address();
            }
            files.others();
        } else {
            files.others();
            address();
            instances.startAndReplace();
        }
        rebuild.lateFiles();
        deployment.others();
        new AlertSteps(draft).define();
        if (isShared()) {
            performAll(operations.siteService(desired.resources()));
        }
        performAll(rebuild.end(backups));
        if (isShared()) {
            new BackupSteps(draft).shareKey();
        }
        draft.forgetOthers();
        instances.retire();
        new DirectorySteps(draft).afterRollout();
        files.formerRoutes();
        data.remove();
        new ValkeySteps(draft).remove();
        if (platform.link().isPresent() && !observed.isLinked()) {
            noteOtherSite();
        }
    }

    private boolean isShared() {
        return platform.link().isPresent() && observed.isLinked();
    }

    private void performAll(List<PlatformOperation> all) {
        all.forEach(draft::perform);
    }

    /** Plans the link to the other site. The main site can share its data only afterwards. */
    private void link() {
        SiteLink link = platform.link().orElseThrow();
        draft.changes.add(new Step.Link(link.peer(), link.peerAddress()));
        draft.notes.add("next, apply the file on %s again".formatted(link.peer()));
    }

    private void noteOtherSite() {
        draft.notes.add(
                "next, apply the file on %s, for the recovery site"
                        .formatted(platform.link().orElseThrow().peer()));
    }

    /** Plans a change of the timing profile. A new cluster gets its profile when it is formed. */
    private void timing() {
        if (observed.cluster().isPresent() && !observed.timing().equals(platform.timing())) {
            draft.changes.add(
                    new Step.Change(
                            "set the timing profile " + platform.timing(),
                            new ClusterChange.SetTiming(observed.timing(), platform.timing())));
        }
    }

    /**
     * Plans the creation of the missing secrets. A standby site copies most of them from the active
     * site. The owner of an existing database may have a password already.
     */
    private void secrets(Set<String> restored) {
        Set<String> missing = new TreeSet<>(desired.siteSecrets());
        missing.addAll(Health.isActive(observed.snapshot()) ? desired.sharedSecrets() : Set.of());
        missing.removeAll(observed.secrets());
        missing.removeAll(restored);
        Set<String> generated = new TreeSet<>(platform.randomSecrets());
        platform.valkeys().forEach(valkey -> generated.add(valkey.secret()));
        platform.database()
                .ifPresent(database -> {
                    if (database.passwordSecret().isEmpty()
                            && !new AdoptionSteps(draft).findsDatabase()) {
                        generated.add(database.secret());
                    }
                    platform.otherDatabases().forEach(name -> generated.add(database.secret(name)));
                });
        for (String name : missing) {
            draft.changes.add(
                    inLab || generated.contains(name)
                            ? new Step.GenerateSecret(name)
                            : new Step.Change(
                                    "ask for the secret " + name,
                                    new ClusterChange.SetSecret(name, Optional.empty())));
        }
    }

    private void accounts() {
        for (String machine : platform.applicationMachines()) {
            desired.accounts(machine).stream()
                    .filter(each -> !observed.has(machine, Requirement.sign(each)))
                    .forEach(each -> draft.changes.add(new Step.CreateAccount(machine, each)));
        }
    }

    private void address() {
        if (desired.ipv6Address().isEmpty()) {
            Definition.find(observed.cib(), Desired.IPV6_ADDRESS)
                    .ifPresent(
                            known -> draft.changes.add(new Step.Delete("the IPv6 address", known)));
        }
        if (desired.address().isPresent()) {
            draft.define("the address " + platform.entry().address(), desired.address().get());
            desired.ipv6Address()
                    .ifPresent(second ->
                            draft.define("the address " + second.parameters().get("ip"), second));
        } else {
            Definition.find(observed.cib(), Desired.ADDRESS)
                    .ifPresent(known -> draft.changes.add(new Step.Delete("the address", known)));
        }
    }
}
