package io.aplomb.balancer.routing.cache;

import io.aplomb.http.BodyKind;
import io.aplomb.http.BodyReader;
import io.aplomb.http.Compliance;
import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.List;

/**
 * Copies a response body into its cache entries while it is forwarded to the client. Confined to
 * the stream's event loop.
 */
public final class BodyRecorder {

    private final List<ObjectStore.Entry> entries = new ArrayList<>();
    private final BodyReader reader = new BodyReader();

    /**
     * Creates a recorder.
     *
     * @param lengthBytes the content length, or -1 for chunked encoding
     */
    BodyRecorder(long lengthBytes) {
        // The forwarding code already applies the configured strictness.
        reader.start(
                lengthBytes < 0 ? BodyKind.CHUNKED : BodyKind.LENGTH,
                lengthBytes,
                Compliance.RELAXED);
        reader.keepTrailers();
    }

    void add(ObjectStore.Entry entry) {
        entries.add(entry);
    }

    /**
     * Records the bytes consumed from the buffer since the given index, which are the next body
     * bytes including framing.
     */
    public void consumed(ByteBuf in, int fromIndex) {
        if (entries.isEmpty()) {
            return;
        }
        ByteBuf framed = in.slice(fromIndex, in.readerIndex() - fromIndex);
        int count = reader.nextData(framed);
        while (count > 0) {
            append(framed.readSlice(count));
            count = reader.nextData(framed);
        }
        if (count == BodyReader.ERROR) {
            close();
        } else if (reader.isFinished()) {
            entries.forEach(entry -> entry.finish(reader.trailers()));
            close();
        }
    }

    void close() {
        entries.forEach(ObjectStore.Entry::release);
        entries.clear();
    }

    private void append(ByteBuf data) {
        for (int i = entries.size() - 1; i >= 0; i--) {
            if (!entries.get(i).append(data.duplicate())) {
                entries.remove(i).release();
            }
        }
    }
}
