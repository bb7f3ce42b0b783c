package io.aplomb.storage.volume;

import io.aplomb.storage.volume.BrickReport.Heals;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/**
 * A change in the condition of a brick, which becomes an alert. Immutable.
 *
 * @param text the brick's path, with its use if that has changed, or the files concerned
 */
public record BrickEvent(Kind kind, String node, String text) {
    /** The kinds of change. */
    public enum Kind {
        BRICK_DOWN,
        BRICK_NO_DISK,
        BRICK_UP,
        /** The brick's file system is full, or nearly. */
        BRICK_FULL,
        BRICK_HAS_SPACE,
        SPLIT_BRAIN,
        HEAL_STALLED,
        /** No brick has split or stalled files any more. */
        HEALED;

        /** Returns the keyword in alerts. */
        public String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** Returns the events that lead from one committed state to the next. */
    public static List<BrickEvent> between(Volume before, Volume after) {
        List<BrickEvent> events = new ArrayList<>();
        for (Brick brick : after.definition().bricks()) {
            BrickReport old = before.report(brick);
            BrickReport now = after.report(brick);
            String node = after.node(brick);
            stateChange(old.isFilling() ? BrickState.MISSING : old.state(), now.state())
                    .filter(_ -> !now.isFilling())
                    .ifPresent(kind -> events.add(new BrickEvent(kind, node, brick.path())));
            // The copies fill together, so only the first and the last full brick are reported.
            if (old.isFull() != now.isFull()
                    && now.space().sizeBytes() > 0
                    && hasFullBrick(before) != hasFullBrick(after)) {
                events.add(
                        new BrickEvent(
                                now.isFull() ? Kind.BRICK_FULL : Kind.BRICK_HAS_SPACE,
                                node,
                                brick.path() + " " + describe(now.space())));
            }
            if (isNew(before, now, Heals::splitFiles)) {
                events.add(
                        new BrickEvent(
                                Kind.SPLIT_BRAIN,
                                node,
                                String.join(", ", now.heals().splitFiles())));
            }
            if (isNew(before, now, Heals::stalledFiles)) {
                events.add(
                        new BrickEvent(
                                Kind.HEAL_STALLED,
                                node,
                                String.join(", ", now.heals().stalledFiles())));
            }
            if (old.heals().areBlocked()
                    && now.isOnline()
                    && after.reports().values().stream()
                            .noneMatch(each -> each.heals().areBlocked())) {
                events.add(new BrickEvent(Kind.HEALED, node, ""));
            }
        }
        return events;
    }

    private static Optional<Kind> stateChange(BrickState old, BrickState now) {
        if (old.label().equals(now.label())) {
            return Optional.empty();
        }
        return switch (now) {
            case ONLINE -> Optional.of(Kind.BRICK_UP).filter(_ -> old != BrickState.UNKNOWN);
            case STOPPED, UNCONNECTED -> Optional.of(Kind.BRICK_DOWN);
            case MISSING, EMPTY -> Optional.of(Kind.BRICK_NO_DISK);
            case UNKNOWN -> Optional.empty();
        };
    }

    /**
     * Returns whether the report lists a file that no brick has listed before. Each brick of a set
     * lists the same file, and one alert is enough.
     */
    private static boolean isNew(
            Volume before, BrickReport now, Function<Heals, List<String>> files) {
        return !before.reports().values().stream()
                .flatMap(each -> files.apply(each.heals()).stream())
                .toList()
                .containsAll(files.apply(now.heals()));
    }

    private static String describe(BrickReport.Space space) {
        return (space.isLimitedByInodes() ? "has used %d %% of its inodes" : "is %d %% full")
                .formatted(space.usedPercent());
    }

    private static boolean hasFullBrick(Volume volume) {
        return volume.definition().bricks().stream()
                .map(volume::report)
                .anyMatch(BrickReport::isFull);
    }
}
