package io.aplomb.storage.volume.node;

import io.aplomb.host.time.SystemClock;
import io.aplomb.storage.gluster.BrickFiles;
import io.aplomb.storage.gluster.BrickNames;
import io.aplomb.storage.gluster.BrickRepair;
import io.aplomb.storage.gluster.Gluster;
import io.aplomb.storage.volume.Brick;
import io.aplomb.storage.volume.BrickWatch;
import io.aplomb.storage.volume.Conflict;
import io.aplomb.storage.volume.GlusterReply.HealEntry;
import io.aplomb.storage.volume.NameVote;
import io.aplomb.storage.volume.Volume;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One examination of the pending heals of a brick on this machine, whose number has not fallen. It
 * looks for other progress, and without any, has the other bricks repair what blocks the heals.
 */
record HealExamination(Volume volume, Brick brick, ServerClient peers) {
    private static final Logger LOG = LoggerFactory.getLogger(HealExamination.class);

    /**
     * The outcome.
     *
     * @param split the files in split brain
     * @param stalled the pending files, if healing makes no progress
     */
    record Findings(List<String> split, List<String> stalled) {}

    Findings run(BrickWatch watch) throws IOException, InterruptedException {
        // The count is not watched meanwhile, so the duration of this must not count as a stall.
        long startMs = SystemClock.nowMs();
        try {
            String name = volume.name();
            boolean copying =
                    Gluster.LOCAL.run("volume", "heal", name, "info", "summary").isHealing();
            BrickFiles files = new BrickFiles(Path.of(brick.path()));
            List<HealEntry> pending;
            List<String> split;
            try {
                List<HealEntry> all = Gluster.LOCAL.pendingHeals(name);
                pending = all.stream().filter(each -> each.brick().equals(brick.name())).toList();
                split =
                        Gluster.LOCAL.conflicts(name, all).stream()
                                .filter(each -> each.bricks().contains(brick.name()))
                                .map(Conflict::path)
                                .toList();
            } catch (IOException failed) {
                // Gluster cannot write its list if a pending name is not UTF-8.
                LOG.debug("cannot list the heals of {}: {}", name, failed.getMessage());
                pending = files.pending(brick.name());
                split = volume.report(brick).heals().splitFiles();
            }
            List<String> directories = files.directoriesOf(pending);
            boolean growing = watch.takeDifferences(differences(files, directories));
            if (copying || growing) {
                watch.advanced(SystemClock.nowMs());
            } else if (!directories.isEmpty()) {
                elect(new BrickNames(files).recorded(directories));
                if (split.isEmpty()) {
                    repair(files.missedChanges(directories));
                }
            }
            return new Findings(
                    watch.takeSplit(split, volume.report(brick).heals().splitFiles()),
                    watch.isStalled(startMs) && split.isEmpty()
                            ? pending.stream().map(HealEntry::path).toList()
                            : List.of());
        } finally {
            watch.examined(SystemClock.nowMs());
        }
    }

    private List<Brick> others() {
        return volume.definition().setOf(brick).stream()
                .filter(each -> !each.equals(brick))
                .toList();
    }

    /** Returns by how many names each directory of each other brick differs from this brick's. */
    private Map<String, Long> differences(BrickFiles files, List<String> directories)
            throws IOException {
        Map<String, Long> own = files.countNames(directories);
        Map<String, Long> differences = new HashMap<>();
        for (Brick other : others()) {
            try {
                Map<String, Long> counts = peers.countNames(volume, other, directories);
                own.forEach((path, count) ->
                        differences.put(
                                other.name() + path,
                                Math.abs(count - counts.getOrDefault(path, 0L))));
            } catch (IOException failed) {
                LOG.debug("cannot count the names of {}: {}", other.name(), failed.getMessage());
            }
        }
        return differences;
    }

    private void elect(List<BrickRepair.Name> names) throws InterruptedException {
        if (NameVote.appliesTo(volume.definition()) && !names.isEmpty()) {
            try {
                new NameElection(volume, volume.definition().setOf(brick), peers).run(names);
            } catch (IOException failed) {
                LOG.debug("cannot compare the names of {}: {}", brick.name(), failed.getMessage());
            }
        }
    }

    /** A repair fails for as long as the disk is full, which the status reports. */
    private void repair(BrickRepair.Request request) {
        for (Brick other : others()) {
            try {
                int repaired = peers.repair(volume, other, request);
                if (repaired > 0) {
                    LOG.info(
                            "{}: repaired {} incomplete entries of the brick {}",
                            volume.name(),
                            repaired,
                            other.name());
                }
            } catch (IOException failed) {
                LOG.debug("cannot repair {}: {}", other.name(), failed.getMessage());
            }
        }
    }
}
