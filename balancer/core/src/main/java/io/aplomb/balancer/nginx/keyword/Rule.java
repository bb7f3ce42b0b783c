package io.aplomb.balancer.nginx.keyword;

import io.aplomb.base.config.Status;
import java.util.Set;

/**
 * What is known of a directive.
 *
 * @param places the blocks it may stand in
 * @param least arguments it needs
 * @param most arguments it takes
 * @param note why, or what to write instead; empty where there is nothing to say
 */
record Rule(Set<Place> places, String name, int least, int most, Status status, String note) {

    Rule {
        places = Set.copyOf(places);
    }
}
