package io.aplomb.balancer.routing.files;

import io.aplomb.balancer.expr.value.ByteStrings;
import io.aplomb.balancer.routing.cache.BodySource;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.FileRegion;
import java.lang.foreign.MemorySegment;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * A body that is read from a file. The event loop reads or sends what is in the page cache, and the
 * {@link FileThreads} read the rest. Confined to one event loop.
 */
public final class FileBody implements BodySource {
    /** Up to this size, one copy and one write are cheaper than a write and a sendfile. */
    private static final int SMALL_BYTES = 16 << 10;

    private static final int PIECE_BYTES = 64 << 10;

    /** The most that is sent after one test of the page cache. */
    private static final int REGION_BYTES = 2 << 20;

    private final FileContent content;
    private final OpenFile file;
    private final ByteBufAllocator allocator;
    private final Executor loop;
    private int nextPart;
    private long position;
    private long end;

    private boolean reading;
    private boolean closed;
    private @Nullable ByteBuf ready;
    private State state = State.OPEN;

    public FileBody(FileContent content, ByteBufAllocator allocator, Executor loop) {
        this.content = content;
        this.file = content.file().retain();
        this.allocator = allocator;
        this.loop = loop;
    }

    @Override
    public long lengthBytes() {
        return content.lengthBytes();
    }

    @Override
    public @Nullable ByteBuf read(Runnable onReadable) {
        if (ready != null || reading || state != State.OPEN) {
            ByteBuf piece = ready;
            ready = null;
            return piece;
        }
        while (position == end) {
            if (nextPart == content.parts().size()) {
                state = State.ENDED;
                return null;
            }
            String prefix = startPart();
            if (!prefix.isEmpty()) {
                return Unpooled.wrappedBuffer(ByteStrings.of(prefix));
            }
        }
        return readPiece(onReadable);
    }

    /** Moves to the next part, and returns the text that precedes its range. */
    private String startPart() {
        FileContent.Part part = content.parts().get(nextPart++);
        position = part.range().start();
        end = part.range().end();
        return part.prefix();
    }

    /** Returns whether {@link #takeRegion} is cheaper than {@link #read}. */
    public boolean isLarge() {
        return !content.parts().isEmpty() && content.lengthBytes() > SMALL_BYTES;
    }

    private @Nullable ByteBuf readPiece(Runnable onReadable) {
        int sizeBytes = (int) Math.min(end - position, PIECE_BYTES);
        ByteBuf piece = allocator.directBuffer(sizeBytes);
        MemorySegment memory = MemorySegment.ofBuffer(piece.nioBuffer(0, sizeBytes));
        int count = file.readCached(position, memory);
        if (count > 0) {
            position += count;
            return piece.writerIndex(count);
        }
        reading = true;
        OpenFile held = file.retain();
        long from = position;
        FileThreads.run(
                () -> held.readWaiting(from, memory),
                0,
                loop,
                read -> {
                    held.release();
                    pieceRead(piece, read, onReadable);
                });
        return null;
    }

    private void pieceRead(ByteBuf piece, int count, Runnable onReadable) {
        reading = false;
        if (count > 0 && !closed) {
            position += count;
            ready = piece.writerIndex(count);
        } else {
            piece.release();
            state = State.FAILED;
        }
        if (!closed) {
            onReadable.run();
        }
    }

    /**
     * Takes the next bytes as a message that sends them with sendfile. Returns null if they are few
     * or not in the page cache; {@link #read} then provides them.
     *
     * @param socket the descriptor of the channel to which the message is written
     * @param onProgress runs whenever the socket takes some of the bytes
     */
    public @Nullable FileRegion takeRegion(int socket, Runnable onProgress) {
        if (nextPart == 0 && content.parts().getFirst().prefix().isEmpty()) {
            startPart();
        }
        int countBytes = (int) Math.min(end - position, REGION_BYTES);
        if (reading
                || ready != null
                || state != State.OPEN
                || countBytes < SMALL_BYTES
                || !file.isCached(position, countBytes)) {
            return null;
        }
        FileRegion region = new SentRange(file.retain(), position, countBytes, socket, onProgress);
        position += countBytes;
        return region;
    }

    @Override
    public State state() {
        return state;
    }

    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        state = state == State.OPEN ? State.FAILED : state;
        if (ready != null) {
            ready.release();
            ready = null;
        }
        file.release();
    }
}
