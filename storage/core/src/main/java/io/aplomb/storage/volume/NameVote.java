package io.aplomb.storage.volume;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The choice among different files that the three bricks of a replica set have under one name.
 *
 * <p>If a brick is lost during a change of a directory, Gluster merges the copies of that directory
 * instead of following its records. The merge cannot choose, so the heal never ends, and clients
 * may get an I/O error for the name. An acknowledged change is on at least two bricks, which record
 * it if the third has missed it. A copy that has missed nothing therefore has the right file. Two
 * such copies differ only by a change that the client has not seen succeed, and the third brick
 * decides.
 */
public final class NameVote {
    /**
     * What one brick has.
     *
     * @param gfid the identifier of its file with the name, if it has one
     * @param behind whether another brick has recorded that it has missed a change of the directory
     */
    public record Ballot(Brick brick, Optional<String> gfid, boolean behind) {}

    private NameVote() {}

    /** Returns whether each acknowledged change of a volume is on two of three bricks. */
    public static boolean appliesTo(Definition volume) {
        return volume.replicas() == 3 && !volume.allowsTwoWriters();
    }

    /** Returns the ballots of the bricks with a wrong file; none if that is not certain. */
    public static List<Ballot> losers(List<Ballot> set) {
        List<Ballot> holders = set.stream().filter(each -> each.gfid.isPresent()).toList();
        Set<Optional<String>> trusted =
                holders.stream()
                        .filter(each -> !each.behind && !each.brick.arbiter())
                        .map(Ballot::gfid)
                        .collect(Collectors.toSet());
        return trusted.stream()
                .map(gfid -> holders.stream().filter(each -> !each.gfid.equals(gfid)).toList())
                .filter(others -> trusted.size() == 1 || 2 * others.size() < holders.size())
                .findAny()
                .orElse(List.of());
    }
}
