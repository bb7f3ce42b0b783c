package io.aplomb.balancer.routing.compress;

import io.aplomb.balancer.listener.SessionContext;
import io.aplomb.balancer.model.Compression;
import io.aplomb.balancer.model.Compression.Algorithm;
import io.aplomb.balancer.routing.stream.NginxRequest;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.state.Counter;
import io.aplomb.base.Check;
import io.aplomb.http.BodyKind;
import io.aplomb.http.FieldName;
import io.aplomb.http.HttpHead;
import io.aplomb.http.HttpMethod;
import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Compression of one response. Call {@link #ofRequest} before sending the request, {@link #decide}
 * when the response head arrives and {@link #begin} when forwarding it, then pass the body. Always
 * call {@link #close}. Confined to the stream's event loop.
 */
public final class ResponseCompression {

    /** Space reserved in front of a chunk for its size line, which is known last. */
    private static final int SIZE_BYTES = 10;

    private static final int MIN_CHUNK_BYTES = 256;
    private static final int CRLF = 0x0d0a;

    private final SessionContext session;
    private final Stream stream;
    private Algorithm algorithm;
    private BodyKind framing = BodyKind.NONE;
    private final CompressorPool compressors;
    private boolean admitted;
    private boolean chunked = true;
    private @Nullable Compressor compressor;
    private @Nullable Encoder encoder;
    private @Nullable ByteBuf chunk;

    private ResponseCompression(SessionContext session, Stream stream, Algorithm algorithm) {
        this.session = session;
        this.stream = stream;
        this.algorithm = algorithm;
        this.compressors = session.local(CompressorPool.class, CompressorPool::new);
    }

    /**
     * Negotiates the algorithm with the client. With {@code compression offload}, also removes
     * Accept-Encoding from the request.
     *
     * @return null if the response will not be compressed
     */
    public static @Nullable ResponseCompression ofRequest(
            SessionContext session, Stream stream, HttpHead request) {
        NginxRequest nginx = stream.nginx();
        if (nginx != null) {
            return nginx.scope().gzip() == null ? null : ofNginx(session, stream);
        }
        Compression front = stream.frontendConfig().http().compression();
        Compression back = stream.backendConfig().http().compression();
        if (front == null && back == null) {
            return null;
        }
        stream.metrics().compression("");
        if (AcceptedCoding.isFromBrokenBrowser(request)) {
            return null;
        }
        List<Algorithm> allowed = prefer(back, front, Compression::algorithms);
        Algorithm accepted = AcceptedCoding.choose(request, allowed);
        if (accepted != null) {
            if (isOffload(front) || isOffload(back)) {
                request.remove(FieldName.ACCEPT_ENCODING);
            }
        } else if (allowed.contains(Algorithm.IDENTITY)) {
            accepted = Algorithm.IDENTITY;
        }
        boolean eligible = request.minorVersion() > 0 && request.methodToken() != HttpMethod.HEAD;
        return accepted == null || !eligible
                ? null
                : new ResponseCompression(session, stream, accepted);
    }

    /**
     * Returns an instance that follows nginx's gzip directives, and otherwise sends a body without
     * a length in chunks.
     */
    public static ResponseCompression ofNginx(SessionContext session, Stream stream) {
        return new ResponseCompression(session, stream, Algorithm.IDENTITY);
    }

    private static boolean isOffload(@Nullable Compression compression) {
        return compression != null && compression.offload();
    }

    /** Returns the backend's setting if it has one, otherwise the frontend's. */
    private static <T> List<T> prefer(
            @Nullable Compression back,
            @Nullable Compression front,
            Function<Compression, List<T>> part) {
        List<T> first = back == null ? List.of() : part.apply(back);
        return !first.isEmpty() || front == null ? first : part.apply(front);
    }

    /**
     * Decides whether to compress, based on the response as the server sent it, before any rule
     * changes it.
     */
    public void decide(HttpHead response, BodyKind body) {
        framing = body;
        if (stream.nginx() != null) {
            return;
        }
        List<String> types =
                prefer(
                        stream.backendConfig().http().compression(),
                        stream.frontendConfig().http().compression(),
                        Compression::types);
        admitted =
                CompressibleResponse.test(response, body, types)
                        && (body != BodyKind.LENGTH || response.contentLength() >= minBytes())
                        && compressors.admit(limits(), session.proxies());
        stream.metrics().compression(admitted ? algorithm.keyword() : "");
    }

    /** Returns the backend's minimum size if it has one, otherwise the frontend's. */
    private int minBytes() {
        Compression back = stream.backendConfig().http().compression();
        Compression front = stream.frontendConfig().http().compression();
        if (back != null && back.minBytes() > 0) {
            return back.minBytes();
        }
        return front == null ? 0 : front.minBytes();
    }

    private Compression.Limits limits() {
        return session.proxies().config().global().tuning().compression();
    }

    /**
     * Rewrites the response head for the client.
     *
     * @return whether the body must be passed to this object
     */
    public boolean begin(HttpHead response) {
        NginxRequest nginx = stream.nginx();
        if (nginx != null) {
            Algorithm chosen = NginxCoding.choose(response, framing, stream, nginx);
            admitted = chosen != null && compressors.admit(limits(), session.proxies());
            algorithm = chosen == null ? algorithm : chosen;
            chunked = NginxCoding.allowsChunks(stream.requestBuffer(), nginx);
        }
        if (!admitted
                || !(nginx == null
                        ? CompressibleResponse.rewrite(response, algorithm)
                        : NginxCoding.rewrite(response, algorithm, chunked))) {
            return false;
        }
        Compressor borrowed = compressors.borrow(limits());
        compressor = borrowed;
        encoder = new Encoder(algorithm, borrowed);
        return true;
    }

    /** Returns whether the output has chunks. If not, the connection must close after it. */
    public boolean isChunked() {
        return chunked;
    }

    /** Compresses {@code count} body bytes, which must not include framing. */
    public void compress(ByteBuf in, int count) {
        stream.count(
                algorithm == Algorithm.IDENTITY
                        ? Counter.COMPRESSOR_BYPASSED
                        : Counter.COMPRESSOR_IN,
                count);
        NginxRequest nginx = stream.nginx();
        if (nginx != null && algorithm != Algorithm.IDENTITY) {
            nginx.compressed(count);
        }
        encoder().encode(in, count, chunk(count));
    }

    /**
     * Returns the pending output as a chunk, or null if there has been no input since the last
     * flush.
     */
    public @Nullable ByteBuf flush() {
        ByteBuf out = chunk;
        if (out == null) {
            return null;
        }
        encoder().flush(out);
        frame(out);
        chunk = null;
        return out;
    }

    /**
     * Returns the remaining output and the last chunk.
     *
     * @param trailers the trailer lines, each ending in CRLF
     */
    public ByteBuf finish(String trailers) {
        ByteBuf out = chunk(0);
        encoder().finish(out);
        frame(out);
        chunk = null;
        stream.count(Counter.COMPRESSED_RESPONSES);
        if (chunked) {
            out.writeCharSequence("0\r\n" + trailers + "\r\n", StandardCharsets.ISO_8859_1);
        }
        return out;
    }

    private Encoder encoder() {
        return Check.present(encoder, "encoder");
    }

    private ByteBuf chunk(int expected) {
        ByteBuf present = chunk;
        if (present == null) {
            int bytes = SIZE_BYTES + Math.max(MIN_CHUNK_BYTES, expected / 2);
            present = session.loop().allocator().ioBuffer(bytes);
            present.writeZero(SIZE_BYTES);
            chunk = present;
        }
        return present;
    }

    /**
     * Writes the size line in front of the chunk. An empty chunk is dropped, since it would end the
     * body.
     */
    private void frame(ByteBuf out) {
        int size = out.writerIndex() - SIZE_BYTES;
        if (algorithm != Algorithm.IDENTITY) {
            stream.count(Counter.COMPRESSOR_OUT, size);
        }
        if (size == 0 || !chunked) {
            out.readerIndex(SIZE_BYTES);
            return;
        }
        String line = Integer.toHexString(size).toUpperCase(Locale.ROOT) + "\r\n";
        int start = SIZE_BYTES - line.length();
        out.setCharSequence(start, line, StandardCharsets.US_ASCII);
        out.readerIndex(start).writeShort(CRLF);
    }

    /** Releases all resources, whether or not the response is complete. */
    public void close() {
        if (chunk != null) {
            chunk.release();
            chunk = null;
        }
        if (compressor != null) {
            compressors.release(compressor, limits());
            compressor = null;
        }
        encoder = null;
        if (admitted) {
            admitted = false;
            session.proxies().compressions().decrement();
        }
    }
}
