package io.aplomb.cache.filter;

import static java.util.Objects.requireNonNull;

import io.aplomb.balancer.routing.cache.BodySource;
import io.aplomb.cache.esi.EsiPart;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.ByteArrayOutputStream;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A document with its ESI markup processed. Includes are requested one after another. */
final class EsiBody implements BodySource {
    /** Bounds the memory of one document, which is parsed as a whole. */
    private static final int MAX_DOCUMENT_BYTES = 16 << 20;

    private final Function<byte[], List<EsiPart>> parser;
    private final Function<EsiPart.Include, @Nullable BodySource> includes;
    private @Nullable ByteArrayOutputStream collected = new ByteArrayOutputStream();

    /** The document while it is collected, and afterwards the include in progress. */
    private @Nullable BodySource current;

    private byte[] document = {};
    private Iterator<EsiPart> parts = Collections.emptyIterator();
    private State state = State.OPEN;

    /**
     * @param includes starts the request for an include, or returns null to omit it
     */
    EsiBody(
            BodySource source,
            Function<byte[], List<EsiPart>> parser,
            Function<EsiPart.Include, @Nullable BodySource> includes) {
        current = source;
        this.parser = parser;
        this.includes = includes;
    }

    @Override
    public @Nullable ByteBuf read(Runnable onReadable) {
        while (state == State.OPEN) {
            BodySource source = current;
            ByteBuf piece = source == null ? nextPart() : source.read(onReadable);
            if (piece != null && collected == null) {
                return piece;
            }
            if (piece != null) {
                collect(requireNonNull(collected), piece);
            } else if (source != null) {
                if (source.state() == State.OPEN) {
                    return null;
                }
                ended(source);
            }
        }
        return null;
    }

    private void collect(ByteArrayOutputStream bytes, ByteBuf piece) {
        bytes.writeBytes(ByteBufUtil.getBytes(piece));
        piece.release();
        if (bytes.size() > MAX_DOCUMENT_BYTES) {
            state = State.FAILED;
        }
    }

    /** A failed source truncates the whole response, so that the client can notice. */
    private void ended(BodySource source) {
        if (source.state() == State.FAILED) {
            state = State.FAILED;
        } else if (collected != null) {
            document = collected.toByteArray();
            parts = parser.apply(document).iterator();
            collected = null;
        }
        source.close();
        current = null;
    }

    private @Nullable ByteBuf nextPart() {
        if (!parts.hasNext()) {
            state = State.ENDED;
            return null;
        }
        return switch (parts.next()) {
            case EsiPart.Text(int from, int to) ->
                    Unpooled.wrappedBuffer(document, from, to - from);
            case EsiPart.Include include -> {
                current = includes.apply(include);
                yield null;
            }
        };
    }

    @Override
    public long lengthBytes() {
        return -1;
    }

    @Override
    public State state() {
        return state;
    }

    @Override
    public void close() {
        state = State.FAILED;
        if (current != null) {
            current.close();
            current = null;
        }
    }
}
