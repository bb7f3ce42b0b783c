package io.aplomb.balancer.upstream.dns;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Assigns addresses to the servers that share a host name. A server keeps its address unless a better one is available. Two servers share an address only if that is allowed (manual 5.2, "resolve-opts"). */
final class Seating {

    /** Smaller than the step between two values of {@link Liking#score}. */
    private static final int FREE = 2;

    private static final int OWN = 1;

    /** A server that needs an address. @param present its current address, or null @param shares whether it accepts an address that another server has */
    record Guest(@Nullable Spot present, Liking liking, boolean shares) {}

    private final Collection<Spot> places;
    private final Map<Spot, Integer> taken = new HashMap<>();

    private Seating(Collection<Spot> places) {
        this.places = places;
    }

    /** Returns the address of each server, or null for a server that gets none. */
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
