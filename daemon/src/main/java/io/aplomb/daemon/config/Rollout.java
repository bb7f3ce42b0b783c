package io.aplomb.daemon.config;

import io.aplomb.api.platform.Outcome;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Applies one change to all its targets or to none. All targets first validate the text; then each activates it in turn, the next only after the previous one has reloaded; finally all commit it. Single-use and not thread-safe. */
final class Rollout {

    /** The latest time to commit. It ensures that no machine rolls back on its timeout while others commit. */
    private static final long LATEST_MS = FileDocument.TIME_TO_CONFIRM.toMillis() / 2;

    /** Commit attempts for a machine that does not respond. */
    private static final int TRIES = 3;

    private final List<Place> places;
    private final Change change;
    private final LongSupplier clockMs;

    /** The targets on which the change may be active and must be committed or rolled back. */
    private final List<Place> begun = new ArrayList<>();

    /** The version expected on each target, so that no text is replaced that the user has not seen. */
    private final Map<Place, Integer> expected = new HashMap<>();

    private final List<String> remarks = new ArrayList<>();

    /** A document on a machine. */
    record Place(Machine machine, String document) {
        String name() {
            return machine.name();
        }
    }

    /** @param change its base version refers to the first target @param clockMs a monotonic clock */
    Rollout(List<Place> places, Change change, LongSupplier clockMs) {
        this.places = List.copyOf(places);
        this.change = change;
        this.clockMs = clockMs;
    }

    Outcome run() {
        Optional<String> refusal = refusal();
        if (refusal.isPresent()) {
            return new Outcome(false, refusal.get());
        }
        long startMs = clockMs.getAsLong();
        for (Place place : places) {
            Optional<String> trouble = begin(place);
            if (trouble.isPresent()) {
                return takeBack(place.name() + ": " + trouble.get());
            }
        }
        return clockMs.getAsLong() - startMs > LATEST_MS
                ? takeBack("It took too long to reload all machines.")
                : keep();
    }

    /** Validates the text on all targets and returns their objections; empty if all accept it. */
    private Optional<String> refusal() {
        List<String> refusals = new ArrayList<>();
        for (Place place : places) {
            try {
                expected.put(place, expected(place));
                Outcome outcome = place.machine().check(place.document(), change.text());
                if (!outcome.done()) {
                    refusals.add(place.name() + " refuses it:\n" + outcome.text());
                }
            } catch (IOException silent) {
                refusals.add(place.name() + ": " + silent.getMessage());
            }
        }
        return refusals.isEmpty()
                ? Optional.empty()
                : Optional.of("Nothing was changed. " + String.join("\n", refusals));
    }

    /** Activates the text on a target. Returns the error, or empty on success. */
    private Optional<String> begin(Place place) {
        try {
            Change due = change.seeing(expected.getOrDefault(place, change.seen()));
            // Record it first: if the response is lost, the change may still be active.
            begun.add(place);
            Begun answer = place.machine().begin(place.document(), due);
            if (!answer.pending()) {
                begun.remove(place);
            }
            if (!answer.done()) {
                return Optional.of(answer.text());
            }
            if (!answer.text().isEmpty() && !remarks.contains(answer.text())) {
                remarks.add(answer.text());
            }
            return Optional.empty();
        } catch (IOException silent) {
            return Optional.of(String.valueOf(silent.getMessage()));
        }
    }

    private int expected(Place place) throws IOException {
        Place first = places.getFirst();
        if (change.seen() == Change.WHATEVER || place.equals(first)) {
            return change.seen();
        }
        int current = newest(place);
        String there = place.machine().text(place.document(), Optional.of(current));
        // If the first target has changed in the meantime, it will refuse the change and name the
        // author.
        if (newest(first) != change.seen()
                || there.equals(change.text())
                || there.equals(
                        first.machine().text(first.document(), Optional.of(change.seen())))) {
            return current;
        }
        throw new IOException(
                "it has another text than %s had; change it separately, so that you see what you"
                                .formatted(first.name())
                        + " replace");
    }

    private static int newest(Place place) throws IOException {
        return place.machine().versions(place.document()).getFirst().number();
    }

    private Outcome takeBack(String reason) {
        List<String> lines = new ArrayList<>(List.of("Nothing was changed. " + reason));
        for (Place place : begun.reversed()) {
            try {
                Outcome _ = place.machine().end(place.document(), change.id(), false);
            } catch (IOException silent) {
                lines.add(
                        "%s does not answer; if it has taken the change, it takes it back by itself"
                                        .formatted(place.name())
                                + " within a minute.");
            }
        }
        return new Outcome(false, String.join("\n", lines));
    }

    private Outcome keep() {
        List<String> lines = new ArrayList<>();
        for (Place place : begun) {
            kept(place).ifPresent(lines::add);
        }
        boolean done = lines.isEmpty();
        if (done) {
            lines.add(
                    "In force on "
                            + String.join(", ", places.stream().map(Place::name).toList())
                            + ".");
        }
        lines.addAll(remarks);
        return new Outcome(done, String.join("\n", lines));
    }

    /** Commits the change on a target. Returns the error, or empty on success. */
    private Optional<String> kept(Place place) {
        String reason = "";
        for (int i = 0; i < TRIES; i++) {
            try {
                Outcome outcome = place.machine().end(place.document(), change.id(), true);
                return outcome.done()
                        ? Optional.empty()
                        : Optional.of(place.name() + ": " + outcome.text());
            } catch (IOException silent) {
                reason = String.valueOf(silent.getMessage());
            }
        }
        return Optional.of(
                ("%s no longer responds, and rolls the change back by itself within a"
 + " minute, while the")
                                .formatted(place.name())
                        + " others have it: "
                        + reason);
    }
}
