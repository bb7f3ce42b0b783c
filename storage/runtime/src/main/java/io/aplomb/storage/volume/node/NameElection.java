package io.aplomb.storage.volume.node;

import io.aplomb.storage.gluster.BrickNames.Sighting;
import io.aplomb.storage.gluster.BrickRepair.Name;
import io.aplomb.storage.gluster.LocalBrick;
import io.aplomb.storage.volume.Brick;
import io.aplomb.storage.volume.NameVote;
import io.aplomb.storage.volume.NameVote.Ballot;
import io.aplomb.storage.volume.Volume;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Holds a {@link NameVote} among the bricks of a replica set, and removes the wrong entries. */
record NameElection(Volume volume, List<Brick> set, ServerClient peers) {
    private static final Logger LOG = LoggerFactory.getLogger(NameElection.class);

    /**
     * The bricks also differ while a client's change is on its way, and no event marks its end. A
     * vote therefore counts only if it has the same ballots after this time.
     */
    private static final long SETTLE_MS = 2_000;

    void run(List<Name> names) throws IOException, InterruptedException {
        Map<Name, List<Ballot>> first = contested(names);
        if (first.isEmpty()) {
            return;
        }
        Thread.sleep(SETTLE_MS);
        for (var each : contested(List.copyOf(first.keySet())).entrySet()) {
            if (each.getValue().equals(first.get(each.getKey()))) {
                removeLosers(each.getKey(), each.getValue());
            }
        }
    }

    private void removeLosers(Name name, List<Ballot> ballots) throws IOException {
        List<Ballot> losers = NameVote.losers(ballots);
        for (Ballot loser : losers) {
            String gfid = loser.gfid().orElseThrow();
            boolean inUse = false;
            for (Ballot other : ballots) {
                inUse |= !losers.contains(other) && peers.hasFile(volume, other.brick(), gfid);
            }
            if (peers.removeName(volume, loser.brick(), name, gfid, inUse)) {
                LOG.info(
                        "{}: removed the outdated entry {} from the brick {}",
                        volume.name(),
                        (name.name() + " of " + name.directory()).replaceAll("\\p{Cntrl}", "?"),
                        loser.brick().name());
            }
        }
    }

    /** Returns the ballots for the names that have a loser. */
    private Map<Name, List<Ballot>> contested(List<Name> names) throws IOException {
        List<List<Sighting>> byBrick = new ArrayList<>();
        List<String> counters = new ArrayList<>();
        for (Brick brick : set) {
            byBrick.add(peers.sightNames(volume, brick, names));
            counters.add(LocalBrick.countersOf(volume.name(), brick));
        }
        Map<Name, List<Ballot>> contested = new HashMap<>();
        for (int i = 0; i < names.size(); i++) {
            int index = i;
            List<Sighting> seen = byBrick.stream().map(each -> each.get(index)).toList();
            List<Ballot> ballots = ballots(seen, counters);
            // After a missed rename, one path can lead to different directories.
            if (seen.stream().map(Sighting::directory).distinct().count() == 1
                    && !NameVote.losers(ballots).isEmpty()) {
                contested.put(names.get(i), ballots);
            }
        }
        return contested;
    }

    private List<Ballot> ballots(List<Sighting> seen, List<String> counters) {
        List<Ballot> ballots = new ArrayList<>();
        for (int i = 0; i < set.size(); i++) {
            String own = counters.get(i);
            boolean behind = seen.stream().anyMatch(each -> each.missed().contains(own));
            ballots.add(new Ballot(set.get(i), seen.get(i).file(), behind));
        }
        return ballots;
    }
}
