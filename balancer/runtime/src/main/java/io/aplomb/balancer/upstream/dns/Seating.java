package io.aplomb.balancer.upstream.dns;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Gives the servers that share a name their places. Who has a good place keeps it; two have the
 * same one only where that is allowed (manual 5.2 "resolve-opts").
 */
final class Seating {

    /** Less than what {@link Liking#score} tells apart. */
    private static final int FREE = 2;

    private static final int OWN = 1;

    /**
     * Someone who wants a place.
     *
     * @param present where it is, if anywhere
     * @param shares whether it takes a place that another has
     */
    record Guest(@Nullable Spot present, Liking liking, boolean shares) {}

    private final Collection<Spot> places;
    private final Map<Spot, Integer> taken = new HashMap<>();

    private Seating(Collection<Spot> places) {
        this.places = places;
    }

    /** The place of each, null for those who get none. */
    static List<@Nullable Spot> seat(List<Guest> guests, Collection<Spot> places) {
        Seating seating = new Seating(places);
        List<@Nullable Spot> seats = new ArrayList<>();
        for (Guest guest : guests) {
            seats.add(seating.kept(guest));
        }
        for (int i = 0; i < guests.size(); i++) {
            seats.set(i, seating.best(guests.get(i), seats.get(i)));
        }
        return seats;
    }

    private @Nullable Spot kept(Guest guest) {
        Spot present = guest.present();
        boolean stays =
                present != null
                        && places.contains(present)
                        && (guest.shares() || !taken.containsKey(present));
        if (present == null || !stays) {
            return null;
        }
        taken.merge(present, 1, Integer::sum);
        return present;
    }

    private @Nullable Spot best(Guest guest, @Nullable Spot own) {
        if (own != null) {
            taken.computeIfPresent(own, (_, count) -> count == 1 ? null : count - 1);
        }
        Spot best = null;
        int bestScore = -1;
        for (Spot place : places) {
            boolean free = !taken.containsKey(place);
            if (!free && !guest.shares()) {
                continue;
            }
            int score =
                    guest.liking().score(place.address())
                            + (free ? FREE : 0)
                            + (place.equals(own) ? OWN : 0);
            if (score > bestScore) {
                best = place;
                bestScore = score;
            }
        }
        if (best != null) {
            taken.merge(best, 1, Integer::sum);
        }
        return best;
    }
}
