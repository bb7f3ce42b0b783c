package io.aplomb.daemon.config;

import io.aplomb.api.platform.Outcome;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * One change on its way to all its places or to none: all accept the text before the first one
 * takes it; then each takes it, and the next only when it runs; when the last one runs with it, all
 * are told to keep it. Used once, by one thread.
 */
final class Rollout {

    /**
     * Later nothing is kept any more: a machine that takes a change back for want of time must not
     * do so while others keep it.
     */
    private static final long LATEST_MS = FileDocument.TIME_TO_CONFIRM.toMillis() / 2;

    /** How often a machine is told to keep a change, when it does not answer. */
    private static final int TRIES = 3;

    private final List<Place> places;
    private final Change change;
    private final LongSupplier clockMs;

    /** Where the change may be in force, and has to be ended. */
    private final List<Place> begun = new ArrayList<>();

    /** The version that each place has to have, for the person to know what he replaces. */
    private final Map<Place, Integer> expected = new HashMap<>();

    private final List<String> remarks = new ArrayList<>();

    /** A document on a machine. */
    record Place(Machine machine, String document) {
        String name() {
            return machine.name();
        }
    }

    /**
     * @param change of which the first place has the version seen
     * @param clockMs any that goes on steadily
     */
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

    /** What those say who do not accept the text; empty where all do. */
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

    /** Empty when the text is in force there, else why not. */
    private Optional<String> begin(Place place) {
        try {
            Change due = change.seeing(expected.getOrDefault(place, change.seen()));
            // Noted before: where the answer is lost, it may be in force all the same.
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
        // Where the first has changed meanwhile it refuses, and says who did it.
        if (newest(first) != change.seen()
                || there.equals(change.text())
                || there.equals(
                        first.machine().text(first.document(), Optional.of(change.seen())))) {
            return current;
        }
        throw new IOException(
                "it has another text than %s had; change it for itself, where you see what you"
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

    /** Empty when the place keeps the change, else what became of it. */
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
                "%s answers no more, and takes the change back by itself within a minute, while the"
                                .formatted(place.name())
                        + " others have it: "
                        + reason);
    }
}
