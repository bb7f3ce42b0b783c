package io.aplomb.cache.store;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.aplomb.cache.ban.Ban;
import io.netty.buffer.ByteBuf;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The records of a store's objects and bans in its file. A record is written when its object enters
 * the index and removed when it leaves, so a purge that has returned is never undone by a restart.
 * An object whose record does not fit is served until the process ends. Thread-safe.
 */
final class Persistence {
    private static final int OBJECT = 1;
    private static final int BAN = 2;

    /**
     * What a file held when it was opened, oldest first. The caller owns a reference to each body.
     */
    record Contents(
            List<CachedObject> objects, List<PendingBan> bans, long newestBan, long droppedBan) {}

    private interface Content {
        void writeTo(DataOutputStream out) throws IOException;
    }

    private record Saved(StorageFile.Block block, long sequence) {}

    private final StorageFile file;
    private final Map<CachedObject, Saved> objects = new HashMap<>();
    private final Map<Long, StorageFile.Block> bans = new HashMap<>();
    private long sequence;

    Persistence(StorageFile file) {
        this.file = file;
    }

    /** Reads all records, and removes those that are damaged or expired. */
    synchronized Contents load(BodyMemory memory, long nowMs) {
        List<PendingBan> pending = new ArrayList<>();
        List<CachedObject> found = new ArrayList<>();
        long droppedBan = file.droppedBan();
        for (StorageFile.Block block : file.claimRecords()) {
            try (DataInputStream in =
                    new DataInputStream(
                            new ByteArrayInputStream(
                                    requireNonNullElse(file.read(block), new byte[0])))) {
                if (in.readByte() == BAN) {
                    pending.add(
                            new PendingBan(
                                    in.readLong(),
                                    Ban.of(SavedObject.readTexts(in)),
                                    in.readLong()));
                    bans.put(pending.getLast().number(), block);
                } else {
                    restore(SavedObject.readFrom(in), block, memory, nowMs).ifPresent(found::add);
                }
            } catch (IOException | IllegalArgumentException damaged) {
                // It may have been a ban.
                droppedBan = file.newestBan();
                file.remove(block);
            }
        }
        found.sort(
                Comparator.comparingLong(object -> requireNonNull(objects.get(object)).sequence()));
        pending.sort(Comparator.comparingLong(PendingBan::number));
        file.setBans(file.newestBan(), droppedBan);
        return new Contents(found, pending, file.newestBan(), droppedBan);
    }

    private Optional<CachedObject> restore(
            SavedObject saved, StorageFile.Block block, BodyMemory memory, long nowMs) {
        List<ByteBuf> segments =
                saved.blocks().stream().map(memory::claim).filter(Objects::nonNull).toList();
        Body body = Body.restored(memory, segments, saved.body());
        if (segments.size() < saved.blocks().size()
                || saved.lifetime().endMs() <= nowMs
                || (file.wasInterrupted() && !body.matchesChecksum())) {
            file.remove(block);
            body.release();
            return Optional.empty();
        }
        CachedObject object =
                new CachedObject(
                        saved.name(),
                        saved.description(),
                        saved.lifetime(),
                        body,
                        saved.clearedBan());
        objects.put(object, new Saved(block, saved.sequence()));
        sequence = Math.max(sequence, saved.sequence());
        return Optional.of(object);
    }

    /** Writes the record of a complete response, unless it has one. */
    synchronized void add(CachedObject object) {
        if (!objects.containsKey(object)) {
            write(object, ++sequence);
        }
    }

    /** Replaces the record of an object whose lifetime has changed. */
    synchronized void update(CachedObject object) {
        Saved before = objects.remove(object);
        if (before != null) {
            file.remove(before.block());
            write(object, before.sequence());
        }
    }

    synchronized void remove(CachedObject object) {
        Saved saved = objects.remove(object);
        if (saved != null) {
            file.remove(saved.block());
        }
    }

    private void write(CachedObject object, long number) {
        Body body = object.body;
        List<ByteBuf> segments = body == null ? List.of() : body.segments();
        List<StorageFile.Block> blocks =
                segments.stream().map(file::blockOf).filter(Objects::nonNull).toList();
        if (body != null && blocks.size() == segments.size()) {
            StorageFile.Block block =
                    write(
                            OBJECT,
                            new SavedObject(
                                            number,
                                            object.name(),
                                            object.description(),
                                            object.lifetime(),
                                            object.clearedBan,
                                            blocks,
                                            body.summary())
                                    ::writeTo);
            if (block != null) {
                objects.put(object, new Saved(block, number));
            }
        }
    }

    /** Writes a ban. If it does not fit, all older objects count as banned after a restart. */
    synchronized void addBan(PendingBan ban, long dropped) {
        file.setBans(ban.number(), dropped);
        StorageFile.Block block =
                write(
                        BAN,
                        out -> {
                            out.writeLong(ban.number());
                            SavedObject.writeTexts(out, ban.ban().tokens());
                            out.writeLong(ban.addedMs());
                        });
        if (block == null) {
            file.setBans(ban.number(), ban.number());
        } else {
            bans.put(ban.number(), block);
        }
    }

    /** Removes the records of all other bans. */
    synchronized void retainBans(List<PendingBan> pending) {
        Set<Long> spent = new HashSet<>(bans.keySet());
        pending.forEach(ban -> spent.remove(ban.number()));
        spent.forEach(number -> file.remove(requireNonNull(bans.remove(number))));
    }

    private StorageFile.@Nullable Block write(int kind, Content content) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeByte(kind);
            content.writeTo(out);
        } catch (IOException textTooLong) {
            return null;
        }
        return file.write(bytes.toByteArray());
    }

    void close() {
        file.close();
    }
}
