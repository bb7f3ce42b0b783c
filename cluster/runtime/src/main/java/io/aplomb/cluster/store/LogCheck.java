package io.aplomb.cluster.store;

import io.aplomb.cluster.store.ratis.SegmentFile;
import io.aplomb.cluster.store.ratis.SegmentFile.Damage;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies the log before Ratis opens it. A final write torn by a crash is removed, because it was
 * never acknowledged; any other damage prevents the start. Ratis alone cannot make this
 * distinction: it either rejects a torn write too, or tolerates all damage and drops the good
 * entries after a bad one.
 */
final class LogCheck {
    private static final Logger LOG = LoggerFactory.getLogger(LogCheck.class);

    private LogCheck() {}

    /**
     * Checks the log and removes a torn final write.
     *
     * @param directory the directory of the log files, which must not be in use
     * @throws StoreDamagedException if there is any other damage
     */
    static List<SegmentFile> checkAndRepair(Path directory, StoreIdentity identity)
            throws IOException {
        List<SegmentFile> segments = SegmentFile.readAll(directory);
        for (int i = 0; i < segments.size(); i++) {
            SegmentFile segment = segments.get(i);
            boolean last = i == segments.size() - 1;
            if (segment.damage().isPresent()) {
                repair(segment, segment.damage().get(), last, identity);
            } else if (segment.lastIndex().isPresent()
                    && segment.entries().size()
                            != segment.lastIndex().getAsLong() - segment.firstIndex() + 1) {
                throw new StoreDamagedException(
                        segment.file(),
                        "it contains fewer entries than its name indicates",
                        identity);
            }
            if (!last
                    && segments.get(i + 1).firstIndex()
                            != segment.firstIndex() + segment.entries().size()) {
                throw new StoreDamagedException(
                        segment.file(), "entries are missing after it", identity);
            }
        }
        return segments;
    }

    private static void repair(
            SegmentFile segment, Damage damage, boolean last, StoreIdentity identity)
            throws IOException {
        if (!segment.open() || !last || !damage.torn()) {
            throw new StoreDamagedException(
                    segment.file(),
                    "the log is damaged at byte "
                            + damage.offset()
                            + ", which a crash during a write cannot explain",
                    identity);
        }
        LOG.warn(
                "{}: the last write was torn at byte {}. It was never acknowledged"
                        + " and has been removed.",
                segment.file(),
                damage.offset());
        if (damage.offset() == 0) {
            Files.delete(segment.file()); // not even the header was written
            return;
        }
        try (FileChannel channel = FileChannel.open(segment.file(), StandardOpenOption.WRITE)) {
            channel.truncate(damage.offset());
            channel.force(true);
        }
    }
}
