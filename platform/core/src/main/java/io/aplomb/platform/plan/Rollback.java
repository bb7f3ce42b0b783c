package io.aplomb.platform.plan;

import io.aplomb.api.platform.PlatformSnapshot;
import io.aplomb.platform.compile.Background;
import io.aplomb.platform.compile.DataOperations;
import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.compile.Instance;
import io.aplomb.platform.compile.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The way back from a plan that has failed, and what it leaves behind. Immutable.
 *
 * @param before the cluster for which the steps were planned
 * @param begun the steps that have begun, in order; any of them may have failed halfway
 */
public record Rollback(Desired desired, Observed before, List<Step> begun) {
    /** Copies the list. */
    public Rollback {
        begun = List.copyOf(begun);
    }

    /** Returns the steps that undo what can be undone, in order. */
    public List<Step> steps() {
        return begun.reversed().stream().flatMap(each -> inverse(each).stream()).toList();
    }

    private Optional<Step> inverse(Step step) {
        // The servers of a new database or volume stay, so their ports must stay closed.
        if (step instanceof Step.ConfigureNetwork it
                && it.previous()
                        .filter(known -> known.encryption() == it.policy().encryption())
                        .isPresent()
                && begun.stream().anyMatch(Rollback::startsServer)) {
            return Optional.empty();
        }
        return step instanceof Step.Perform(Operation operation)
                ? step.inverse().or(() -> formerSetting(operation).map(Step.Perform::new))
                : step.inverse();
    }

    private static boolean startsServer(Step step) {
        return step instanceof Step.Perform(Operation operation)
                && !(operation instanceof Operation.RunRelease)
                && step.inverse().isEmpty()
                && matters(step);
    }

    /** Returns the operation that restores what an operation has replaced, if it is a setting. */
    private Optional<Operation> formerSetting(Operation operation) {
        Optional<Operation> known = before.entry(operation.key()).map(Journal.Entry::operation);
        boolean hadSet = before.database().isPresent();
        return switch (operation) {
            case Operation.SetParameters _ when hadSet ->
                    Optional.of(known.orElse(new Operation.SetParameters(Map.of())));
            case Operation.InValkey(String set, Operation.SetParameters _) ->
                    Optional.of(
                            known.orElse(
                                    new Operation.InValkey(
                                            set, new Operation.SetParameters(Map.of()))));
            case Operation.ConfigureSet _ when hadSet ->
                    Optional.of(
                            known.orElse(new DataOperations(desired.platform()).defaultOptions()));
            case Operation.ScheduleJob it when !begins(it.job()) -> known;
            case Operation.OwnDirectory _, Operation.ConfigureSite _ -> known;
            default -> Optional.empty();
        };
    }

    /** Returns whether a job is new. The rollback removes it, or restores its predecessor. */
    private boolean begins(String job) {
        return begun.stream()
                .anyMatch(
                        each ->
                                each instanceof Step.Perform(Operation.CreateJob it)
                                        && it.spec().name().equals(job));
    }

    /**
     * Returns a journal in which the release commands are those from before the plan. The former
     * file then does not run its own again, which might refuse the newer schema.
     */
    public Journal withFormerReleases(Journal journal) {
        Journal result = journal;
        for (Step step : begun) {
            if (step instanceof Step.Perform(Operation.RunRelease release)) {
                Optional<Journal.Entry> known = before.entry(release.key());
                result =
                        known.isPresent()
                                ? result.with(known.get().operation(), known.get().done())
                                : result.without(release.key());
            }
        }
        return result;
    }

    /** Returns the steps whose effects stay after the rollback, and matter to the platform. */
    public List<Step> lasting() {
        return begun.stream().filter(each -> inverse(each).isEmpty() && matters(each)).toList();
    }

    /** A secret, an account or a copy that nothing uses does not matter, and nor does a check. */
    private static boolean matters(Step step) {
        return switch (step) {
            case Step.Change it -> !(it.change() instanceof ClusterChange.SetSecret);
            case Step.Perform(Operation operation) ->
                    !(operation instanceof Operation.OwnDirectory
                            || operation instanceof Operation.CreateFile
                            || operation instanceof Operation.CreateDestination
                            || operation instanceof Operation.ScheduleJob);
            case Step.Forget it -> !it.operation().isReversible();
            case Step.Link _,
                    Step.Unlink _,
                    Step.Adopt _,
                    Step.InstallCertificate _,
                    Step.Import _ ->
                    true;
            case Step.GenerateSecret _,
                    Step.CreateAccount _,
                    Step.ConfigureNetwork _,
                    Step.Upload _,
                    Step.RunBuild _,
                    Step.AwaitDatabase _,
                    Step.CheckFiles _,
                    Step.Watch _,
                    Step.CompareErrors _,
                    Step.Configure _,
                    Step.Define _,
                    Step.Delete _,
                    Step.Start _,
                    Step.Replace _,
                    Step.Retire _ ->
                    false;
        };
    }

    /** Returns what worked before the plan, and does not work in a snapshot. */
    public List<String> regressions(PlatformSnapshot now) {
        PlatformSnapshot then = before.snapshot();
        List<String> problems = new ArrayList<>();
        Stream.concat(
                        Stream.of(Desired.ADDRESS, Desired.IPV6_ADDRESS),
                        Background.all(before.cib()).stream().map(Background::id))
                .filter(id -> Health.location(then, id).isPresent())
                .filter(id -> Health.location(now, id).isEmpty())
                .forEach(id -> problems.add(id + " is not running"));
        Instance.all(before.cib()).stream()
                .filter(each -> Health.problem(then, each).isEmpty())
                .forEach(each -> Health.problem(now, each).ifPresent(problems::add));
        Health.sets(then).stream()
                .filter(set -> Health.setProblem(then, set.name()).isEmpty())
                .forEach(set -> Health.setProblem(now, set.name()).ifPresent(problems::add));
        return problems;
    }
}
