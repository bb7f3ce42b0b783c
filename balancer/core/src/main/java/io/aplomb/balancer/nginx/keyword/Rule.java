package io.aplomb.balancer.nginx.keyword;

import io.aplomb.base.config.Status;
import java.util.Set;

/** One row of the directive table. @param places the blocks that allow it @param least the minimum number of arguments @param most the maximum number of arguments @param note an explanation or an alternative; may be empty */
record Rule(Set<Place> places, String name, int least, int most, Status status, String note) {

    Rule {
        places = Set.copyOf(places);
    }
}
