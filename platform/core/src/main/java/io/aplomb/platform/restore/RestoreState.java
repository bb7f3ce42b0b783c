package io.aplomb.platform.restore;

import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The progress of a site's last restore. Immutable.
 *
 * @param stopped the resources that it has disabled, and must enable again
 * @param pages the applications whose maintenance page it shows, and must remove again
 * @param goal that of the restore which has begun to change the data
 * @param before the state from which that restore set out, and to which an undo returns
 * @param lacksWrites whether that state lacks the database's last writes, because its server was
 *     lost
 * @param undoing whether the command that holds the applications is an undo
 */
public record RestoreState(
        Phase phase,
        List<String> stopped,
        List<String> pages,
        Optional<RestoreGoal> goal,
        Optional<RestoreGoal> before,
        boolean lacksWrites,
        boolean undoing) {
    /** The state of a site that has had no restore. */
    public static final RestoreState NONE =
            new RestoreState(
                    Phase.ENDED,
                    List.of(),
                    List.of(),
                    Optional.empty(),
                    Optional.empty(),
                    false,
                    false);

    /** The problem of a site whose restore is running, or has been interrupted. */
    public static final String UNFINISHED =
            "a restore has not ended, so its applications are stopped; if it is not running, repeat it, or run: aplomb restore --undo";

    /** The phases, in their order. A restore that fails while it is holding ends at once. */
    public enum Phase {
        /** The applications run. */
        ENDED,
        /** The applications stop, and their data is saved. It is unchanged. */
        HOLDING,
        /** The parts may belong to different moments. A repetition restores all of them again. */
        CHANGING,
        /** The applications may have written. A repetition only starts them. */
        STARTING
    }

    /** Copies the lists. */
    public RestoreState {
        stopped = List.copyOf(new TreeSet<>(stopped));
        pages = List.copyOf(new TreeSet<>(pages));
    }

    /** Returns whether applications may be held. */
    public boolean isUnfinished() {
        return phase != Phase.ENDED;
    }

    /** Returns the goal whose restore was interrupted after its first change. */
    public Optional<RestoreGoal> interrupted() {
        return goal.filter(_ -> phase == Phase.CHANGING || phase == Phase.STARTING);
    }

    /**
     * Returns why another goal cannot replace that of an interrupted restore. It can change only
     * the parts that have been saved.
     */
    public Optional<String> obstacle(RestoreGoal next) {
        return before.filter(saved -> phase == Phase.CHANGING && !saved.covers(next))
                .map(_ ->
                        "an interrupted restore has saved other parts; repeat that, or run: aplomb restore --undo");
    }

    /** Returns the state before more resources are disabled, and more pages are shown. */
    public RestoreState holding(List<String> resources, List<String> applications, boolean undo) {
        return new RestoreState(
                phase == Phase.CHANGING ? phase : Phase.HOLDING,
                Stream.concat(stopped.stream(), resources.stream()).toList(),
                Stream.concat(pages.stream(), applications.stream()).toList(),
                goal,
                before,
                lacksWrites,
                undo);
    }

    /** Returns the state before the first change of the data. */
    public RestoreState changing(RestoreGoal next, RestoreGoal saved, boolean incomplete) {
        return new RestoreState(
                Phase.CHANGING,
                stopped,
                pages,
                Optional.of(next),
                Optional.of(saved),
                incomplete,
                undoing);
    }

    /** Returns the state once all parts are restored. */
    public RestoreState starting() {
        return new RestoreState(Phase.STARTING, stopped, pages, goal, before, lacksWrites, undoing);
    }

    /** Returns the state once nothing is held. */
    public RestoreState ended() {
        return new RestoreState(
                Phase.ENDED, List.of(), List.of(), goal, before, lacksWrites, false);
    }
}
