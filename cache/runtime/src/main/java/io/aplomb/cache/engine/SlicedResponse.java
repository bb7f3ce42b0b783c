package io.aplomb.cache.engine;

import static java.util.Objects.requireNonNull;

import io.aplomb.balancer.routing.cache.BodySource;
import io.aplomb.balancer.routing.cache.Fetch;
import io.aplomb.cache.policy.ClientRequest;
import io.aplomb.cache.rules.ByteRange;
import io.aplomb.cache.rules.Storability;
import io.aplomb.http.FieldName;
import io.aplomb.http.HttpHead;
import io.netty.buffer.ByteBuf;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A response that is put together from slices, each of which is a subrequest. All must have the
 * validators and the total length of the first; otherwise the slices are purged and the body is
 * truncated. Confined to one event loop.
 */
final class SlicedResponse implements BodySource {
    private static final Pattern FIRST_BYTE = Pattern.compile("(?i)bytes=(\\d{1,18})-\\d*");

    /** The receiver of the result. Exactly one method is called. */
    interface Receiver {
        /**
         * Reports that the response head is set, and still needs the request's conditions and
         * range.
         */
        void respond(BodySource body, boolean hit);

        /**
         * Reports that the server does not send slices that can be distinguished from those of
         * another version.
         */
        void unsliceable();

        void failed(@Nullable Fetch fetch);
    }

    private final ClientRequest request;
    private final Function<Slice, Subrequest> subrequests;
    private Slice slice;
    private @Nullable Subrequest current;
    private boolean verified;
    private String version = "";
    private long totalBytes;

    /** The offset of the next byte of {@link #current}. */
    private long sourceOffset;

    /** The offset of the next byte to deliver. */
    private long offset;

    private State state = State.OPEN;

    SlicedResponse(ClientRequest request, Function<Slice, Subrequest> subrequests) {
        this.request = request;
        this.subrequests = subrequests;
        Matcher range = FIRST_BYTE.matcher(request.head.firstValue(ByteRange.RANGE));
        slice =
                Slice.containing(
                        range.matches() ? Long.parseLong(range.group(1)) : 0, request.sliceBytes);
    }

    void start(Receiver receiver) {
        Subrequest first = open(slice);
        first.whenAnswered(() -> answered(first, receiver));
    }

    private void answered(Subrequest first, Receiver receiver) {
        HttpHead head = first.head();
        totalBytes = first.status() == 200 ? slice.totalBytes(head) : -1;
        boolean identifiable =
                head.firstValue(FieldName.ETAG).startsWith("\"")
                        || head.contains(FieldName.LAST_MODIFIED);
        if (first.status() == 0) {
            receiver.failed(first.failedFetch());
        } else if (first.status() == 206
                || first.status() == 416
                || (totalBytes >= 0 && !identifiable)) {
            receiver.unsliceable();
        } else {
            version = version(head);
            request.response.copyFrom(head);
            request.response.remove(Slice.CONTENT_RANGE);
            receiver.respond(totalBytes < 0 ? first : this, first.isHit());
        }
    }

    private Subrequest open(Slice next) {
        if (current != null) {
            current.close();
        }
        slice = next;
        sourceOffset = next.firstByte();
        verified = false;
        current = subrequests.apply(next);
        return current;
    }

    private String version(HttpHead head) {
        return slice.totalBytes(head)
                + "\n"
                + head.firstValue(FieldName.ETAG)
                + "\n"
                + head.firstValue(FieldName.LAST_MODIFIED);
    }

    /** Continues at an offset, without fetching the slices before it. */
    void seek(long firstByte) {
        offset = firstByte;
    }

    @Override
    public long lengthBytes() {
        return totalBytes;
    }

    @Override
    public @Nullable ByteBuf read(Runnable onReadable) {
        while (state == State.OPEN && offset < totalBytes) {
            Slice wanted = Slice.containing(offset, slice.sizeBytes());
            Subrequest source = wanted.equals(slice) ? requireNonNull(current) : open(wanted);
            ByteBuf piece = source.read(onReadable);
            if (piece == null) {
                state = source.state() == State.OPEN ? State.OPEN : State.FAILED;
                return null;
            }
            ByteBuf part = isSameVersion(source) ? unread(piece) : null;
            piece.release();
            if (part != null) {
                return part;
            }
        }
        state = state == State.OPEN ? State.ENDED : state;
        return null;
    }

    private boolean isSameVersion(Subrequest source) {
        verified = verified || (source.status() == 200 && version(source.head()).equals(version));
        if (!verified) {
            state = State.FAILED;
            if (!Storability.isServerError(source.status())) {
                request.cache.purgeChanged(request.key);
            }
        }
        return verified;
    }

    /** Returns the part of a piece that follows what was delivered or skipped, or null. */
    private @Nullable ByteBuf unread(ByteBuf piece) {
        long start = sourceOffset;
        sourceOffset =
                Math.min(
                        start + piece.readableBytes(),
                        Math.min(totalBytes, slice.firstByte() + slice.sizeBytes()));
        if (sourceOffset <= offset) {
            return null;
        }
        ByteBuf part =
                piece.retainedSlice(
                        piece.readerIndex() + (int) (offset - start),
                        (int) (sourceOffset - offset));
        offset = sourceOffset;
        return part;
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
        }
    }
}
