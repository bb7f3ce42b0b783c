package io.aplomb.platform.alarm;

import io.aplomb.api.platform.ServiceOverview.ServedApplication;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The processes whose failures a command reports itself, so that they need no alarm. Not
 * thread-safe.
 */
final class PlannedFailures {
    /** These rounds outlast the cluster's memory of the failures during a command. */
    private static final int EXCUSED_ROUNDS = 5;

    /** The commands that record which processes they restart. */
    private static final Set<String> RECORDING =
            Set.of("apply", "app deploy", "app restart", "app rollback");

    /** The commands that can disturb any process. */
    private static final Set<String> GENERAL =
            Set.of("secret rotate", "machine replace", "rebuild", "restore");

    /** The rounds that are left for each failing process. */
    private final Map<String, Integer> excused = new HashMap<>();

    private Predicate<String> changing = _ -> false;

    /** A failure at the end of a change is first seen in the round after it. */
    private Predicate<String> justChanged = _ -> false;

    /** See {@link AlarmPolicy#commandRuns}. */
    void commandRuns(String command, Predicate<String> changes) {
        if (GENERAL.contains(command)) {
            changing = _ -> true;
        } else if (RECORDING.contains(command)) {
            changing = changes;
        }
    }

    /**
     * Takes the failing processes of a round, with their applications, and returns those that have
     * failed during a change of their application.
     */
    Set<String> next(Map<String, ServedApplication> failing) {
        excused.replaceAll((_, rounds) -> rounds - 1);
        excused.values().removeIf(rounds -> rounds == 0);
        excused.keySet().retainAll(failing.keySet());
        failing.forEach((process, application) -> {
            if (concerns(changing, application)) {
                excused.put(process, EXCUSED_ROUNDS);
            } else if (concerns(justChanged, application)) {
                excused.put(process, EXCUSED_ROUNDS - 1);
            }
        });
        justChanged = changing;
        changing = _ -> false;
        return Set.copyOf(excused.keySet());
    }

    private static boolean concerns(Predicate<String> changes, ServedApplication application) {
        return application.instances().stream().anyMatch(each -> changes.test(each.resource()))
                || application.workers().stream().anyMatch(each -> changes.test(each.resource()));
    }
}
