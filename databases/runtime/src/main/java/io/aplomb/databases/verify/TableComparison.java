package io.aplomb.databases.verify;

import io.aplomb.databases.server.Contents;
import io.aplomb.databases.server.Contents.Chunk;
import io.aplomb.databases.server.Contents.Rows;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The comparison of one table on a replica and its primary, while the application writes. After a
 * failure, {@link #run} continues where it was. Not thread-safe.
 *
 * <ol>
 *   <li>A chunk with the same digest on both servers is equal.
 *   <li>Otherwise, the replica's rows are read between two reads of the primary's, after it has
 *       applied the writes that the first one saw. A row that agrees with either is equal.
 *   <li>A row that never agrees, although it does not seem to change, may have been changed and
 *       changed back. It differs only if it still does while the primary holds it.
 * </ol>
 */
final class TableComparison {
    /** A row that disagrees in this many rounds is held, or counts as changing. */
    private static final int ROUNDS = 4;

    private static final int FIRST_CHUNK_ROWS = 100;

    /** With the next limit, this keeps a statement within tens of milliseconds. */
    private static final int MAX_CHUNK_ROWS = 5_000;

    private static final long CHUNK_BYTES = 2 << 20;
    private static final int CHUNK_GROWTH = 4;

    private final Pair pair;
    private final Contents primary;
    private final Contents replica;
    private final String table;

    private boolean definitionsAgree;
    private boolean listsReplica;
    private String cursor = "";
    private int chunkRows = FIRST_CHUNK_ROWS;
    private long sizeBytes;
    private long changingRows;

    /** The two servers, and what the tables of one comparison share. */
    interface Pair {
        Contents primary();

        Contents replica();

        /** Waits until the replica has applied what the primary has committed so far. */
        void catchUp() throws IOException, InterruptedException;

        /** Fails if the servers have left their roles since the comparison began. */
        void confirmRoles() throws IOException, InterruptedException;

        /**
         * Takes the amount of a read, and pauses to limit the rate.
         *
         * @param first whether the data has not been read before
         */
        void read(long bytes, boolean first) throws IOException, InterruptedException;
    }

    /** The outcome of a comparison of a row that the primary holds. */
    private record Held(String expected, String found, boolean unchanged) {
        boolean differs() {
            return unchanged && !expected.equals(found);
        }
    }

    TableComparison(Pair pair, String table, boolean definitionsAgree) {
        this.pair = pair;
        this.primary = pair.primary();
        this.replica = pair.replica();
        this.table = table;
        this.definitionsAgree = definitionsAgree;
    }

    long sizeBytes() {
        return sizeBytes;
    }

    long changingRows() {
        return changingRows;
    }

    /** Returns a text that changes when the comparison makes progress. */
    String position() {
        return listsReplica + cursor;
    }

    /** Prepares the next {@link #run} for a table that may have been altered or dropped. */
    void reconsider() {
        definitionsAgree = false;
    }

    /** Compares the rest of the table, and returns the first difference. */
    Optional<String> run() throws IOException, InterruptedException {
        if (!definitionsAgree) {
            Held definition = compareHeld(Contents.DEFINITION);
            if (definition.differs()) {
                return Optional.of(describe(definition, "the table", "its columns differ"));
            }
            if (!definition.expected().equals(definition.found())) {
                throw new IOException("its definition is being changed");
            }
            if (definition.expected().equals(Contents.ABSENT)) {
                return Optional.empty();
            }
            definitionsAgree = true;
        }
        while (true) {
            Chunk chunk = (listsReplica ? replica : primary).chunk(table, cursor, chunkRows);
            Optional<String> difference = compare(chunk);
            boolean last = chunk.next().isEmpty();
            if (difference.isPresent() || (last && (listsReplica || !chunk.enumerated()))) {
                return difference;
            }
            listsReplica |= last;
            cursor = chunk.next();
        }
    }

    private Optional<String> compare(Chunk chunk) throws IOException, InterruptedException {
        Rows expected = primary.summary(chunk);
        Rows found = replica.summary(chunk);
        long bytes = expected.sizeBytes();
        pair.read(Math.max(bytes, found.sizeBytes()), !listsReplica);
        Optional<String> difference =
                expected.digests().equals(found.digests()) ? Optional.empty() : compareRows(chunk);
        sizeBytes += listsReplica ? 0 : bytes;
        chunkRows =
                Math.clamp(
                        chunkRows * CHUNK_BYTES / Math.max(1, bytes),
                        1,
                        Math.min(CHUNK_GROWTH * chunkRows, MAX_CHUNK_ROWS));
        return difference;
    }

    private Optional<String> compareRows(Chunk chunk) throws IOException, InterruptedException {
        Rows first = read(primary, chunk);
        Map<String, String> after = first.digests();
        Set<String> open = new HashSet<>(after.keySet());
        Set<String> changing = new HashSet<>();
        long gone = 0;
        for (int round = 0; round == 0 || (round < ROUNDS && !open.isEmpty()); round++) {
            Map<String, String> before = after;
            pair.catchUp();
            Map<String, String> found = read(replica, chunk).digests();
            after = read(primary, chunk).digests();
            if (round == 0) {
                open.addAll(found.keySet());
            }
            changing.clear();
            for (String row : List.copyOf(open)) {
                String digest = found.get(row);
                if (Objects.equals(digest, before.get(row))
                        || Objects.equals(digest, after.get(row))) {
                    open.remove(row);
                    gone += digest == null ? 1 : 0;
                } else if (!Objects.equals(before.get(row), after.get(row))) {
                    changing.add(row);
                }
            }
        }
        open.removeAll(changing);
        for (String row : open) {
            Held held = compareHeld(row);
            if (held.differs()) {
                return Optional.of(
                        first.grouped() ? "rows differ" : describe(held, "a row", "a row differs"));
            }
            gone += held.expected().equals(held.found()) ? 0 : 1;
        }
        if (first.grouped() && !changing.isEmpty()) {
            throw new IOException("it has no key and changes too fast; add a primary key");
        }
        changingRows += gone + changing.size();
        return Optional.empty();
    }

    private Rows read(Contents server, Chunk chunk) throws IOException, InterruptedException {
        Rows rows = server.rows(chunk);
        pair.read(rows.sizeBytes(), false);
        return rows;
    }

    private Held compareHeld(String row) throws IOException, InterruptedException {
        pair.catchUp(); // keeps the hold short
        String expected = primary.hold(table, row, replica.clockMs());
        String found;
        try {
            pair.catchUp();
            found = replica.row(table, row);
        } catch (IOException failed) {
            try {
                var _ = primary.release();
            } catch (IOException lost) {
                failed.addSuppressed(lost);
            }
            throw failed;
        }
        Held held = new Held(expected, found, primary.release());
        if (held.differs()) {
            pair.confirmRoles();
        }
        return held;
    }

    private static String describe(Held held, String subject, String otherwise) {
        if (held.found().equals(Contents.ABSENT)) {
            return "the replica lacks " + subject;
        }
        return held.expected().equals(Contents.ABSENT)
                ? "only the replica has " + subject
                : otherwise;
    }
}
