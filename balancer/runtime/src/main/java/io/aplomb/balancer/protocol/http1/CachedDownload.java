package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.expr.facts.CopiedPayload;
import io.aplomb.balancer.expr.facts.Payload;
import io.aplomb.balancer.model.HttpAction;
import io.aplomb.balancer.model.Proxy;
import io.aplomb.balancer.routing.cache.BodySource;
import io.aplomb.balancer.routing.cache.CacheClient;
import io.aplomb.balancer.routing.cache.CacheTransaction;
import io.aplomb.balancer.routing.cache.Fetch;
import io.aplomb.balancer.routing.compress.ResponseCompression;
import io.aplomb.balancer.routing.files.FileBody;
import io.aplomb.balancer.routing.reply.ErrorKind;
import io.aplomb.balancer.routing.rules.CacheActions;
import io.aplomb.balancer.routing.rules.ResponsePhases;
import io.aplomb.balancer.routing.rules.Verdict;
import io.aplomb.balancer.routing.stream.AcceptedSocket;
import io.aplomb.balancer.routing.stream.FetchStreams;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.routing.stream.Termination;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.transport.Addresses;
import io.aplomb.balancer.transport.Splicer;
import io.aplomb.balancer.transport.TcpSockets;
import io.aplomb.base.Check;
import io.aplomb.http.BodyKind;
import io.aplomb.http.Framing;
import io.aplomb.http.HttpHead;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelOption;
import io.netty.channel.FileRegion;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The client side of a request that the cache answers. Sends the response at the pace of the
 * client; response rules and compression apply as they do to a server's response.
 */
final class CachedDownload implements CacheClient {
    /** Up to this many body bytes are copied into the head's buffer, which saves a write. */
    private static final int COPY_LIMIT_BYTES = 4096;

    /** The most that is sent before other connections get a turn; nginx's sendfile_max_chunk. */
    private static final int TURN_BYTES = 2 << 20;

    /** A stored body up to this size is one piece. */
    private static final int MIN_BATCH_BYTES = 128 << 10;

    private static final int NO_CONTENT = 204;
    private static final int NOT_MODIFIED = 304;

    private final Exchange exchange;
    private final Stream stream;
    private final CacheTransaction transaction;
    private final @Nullable ResponseCompression compression;
    private final Runnable onReadable = this::pump;
    private @Nullable ClientBody requestBody;

    /** The body to send; null before {@link #respond}, and if only a head is sent. */
    private @Nullable BodySource body;

    /** The first piece of the body, which the rules may inspect before it is sent. */
    private @Nullable ByteBuf first;

    private BodyKind framing = BodyKind.NONE;

    /** The bytes still to send if the length is declared, otherwise a negative number. */
    private long remainingBytes;

    private boolean fetched;
    private boolean compressing;
    private boolean keepClient;

    /** Whether the socket holds partial packets back, so that the head shares one with the file. */
    private boolean corked;

    /** Whether the head is sent, the exchange has not ended, and {@link #pump} is not running. */
    private boolean mayPump;

    CachedDownload(
            Exchange exchange,
            CacheTransaction transaction,
            @Nullable ResponseCompression compression) {
        this.exchange = exchange;
        this.stream = exchange.stream();
        this.transaction = transaction;
        this.compression = compression;
    }

    void start() {
        transaction.respond(this);
    }

    @Override
    public HttpHead request() {
        return stream.requestBuffer();
    }

    @Override
    public HttpHead response() {
        return stream.responseBuffer();
    }

    @Override
    public HttpHead newHead() {
        return new HttpHead(exchange.session().headLimits());
    }

    @Override
    public Executor loop() {
        return exchange.session().loop()::execute;
    }

    @Override
    public Runnable schedule(long delayMs, Runnable task) {
        Future<?> timer =
                exchange.session().loop().executor().schedule(task, delayMs, TimeUnit.MILLISECONDS);
        return () -> timer.cancel(false);
    }

    @Override
    public @Nullable BodySource takeRequestBody() {
        requestBody = exchange.upload().hasBody() ? new ClientBody(exchange) : null;
        return requestBody;
    }

    void clientRead() {
        if (requestBody != null) {
            requestBody.wakeReader();
        }
    }

    @Override
    public boolean canFetch() {
        BackendRuntime backend = stream.backendRuntime();
        return backend != null
                && !stream.prefersLastServer()
                && backend.config().rules().tcpResponseContent().isEmpty()
                && !waitsForBody(backend.config())
                && !waitsForBody(stream.frontendConfig())
                && backend.servers().stream()
                        .allMatch(server -> server.config().redirectPrefix() == null);
    }

    private static boolean waitsForBody(Proxy proxy) {
        return proxy.rules().httpResponse().stream()
                .anyMatch(rule -> rule.action() instanceof HttpAction.WaitForBody);
    }

    @Override
    public Fetch newFetch(HttpHead request) {
        return new ServerFetch(exchange.client().entryPoint(), stream, request);
    }

    @Override
    public void servedBy(Fetch fetch) {
        fetched = true;
        FetchStreams.report(((ServerFetch) fetch).context(), stream);
    }

    @Override
    public void setKeepAliveTimeout(long timeoutMs) {
        exchange.client().keepAliveOverrideMs = Math.max(1, timeoutMs);
    }

    @Override
    public void setSendTimeout(long timeoutMs) {
        exchange.client().sendOverrideMs = Math.max(1, timeoutMs);
    }

    @Override
    public void setTrafficClass(int value) {
        AcceptedSocket socket = stream.client().socket();
        if (socket != null) {
            socket.trafficClass(value);
        }
    }

    @Override
    public void interim(HttpHead head) {
        ResponseDownload.forwardInterim(exchange, head);
    }

    @Override
    public void forward(@Nullable String name) {
        BackendRuntime backend =
                name == null ? stream.backendRuntime() : stream.proxies().backend(name);
        // The body can be sent only once.
        if (backend == null || requestBody != null) {
            fail(null);
            return;
        }
        if (!backend.equals(stream.backendRuntime())) {
            exchange.rules().switchBackend(backend);
        }
        ClientConnection client = exchange.client();
        exchange.bypassCache();
        client.flush();
    }

    @Override
    public void fail(@Nullable Fetch failed) {
        ClientConnection client = exchange.client();
        if (failed instanceof ServerFetch fetch) {
            Termination ended = fetch.context().termination();
            stream.termination().end(ended.cause(), ended.phase());
            exchange.respondWithFetchError(fetch.errorStatus());
        } else {
            exchange.respondWithError(ErrorKind.INTERNAL);
        }
        client.flush();
    }

    @Override
    public void respond(BodySource source) {
        ClientConnection client = exchange.client();
        body = source;
        if (exchange.upload().isRefused()) {
            exchange.respondWithError(exchange.upload().failure());
        } else {
            if (requestBody == null) {
                exchange.upload().discard(client);
            }
            Verdict verdict = runRules(response(), source);
            if (verdict.continues()) {
                sendHead(response(), source);
            } else {
                exchange.replaceResponse(verdict, false);
            }
        }
        client.flush();
    }

    private Verdict runRules(HttpHead head, BodySource source) {
        if (!fetched) {
            stream.timers().queueDone(stream.monotonicNs());
            stream.timers().connectDone(stream.monotonicNs());
        }
        if (transaction.answeringCache() != null
                && transaction.lookup() != CacheTransaction.Lookup.HIT) {
            CacheActions.recordLateHit(stream);
        }
        head.setMinorVersion(1);
        declareFraming(head, source.lengthBytes());
        stream.responseArrived();
        stream.metrics().countHead(head);
        first = source instanceof FileBody file && file.isLarge() ? null : source.read(onReadable);
        if (compression != null && mayCompress()) {
            compression.decide(head, framing);
        }
        return ResponsePhases.response(stream);
    }

    private boolean mayCompress() {
        return framing != BodyKind.UNTIL_CLOSE || stream.nginx() != null;
    }

    private void declareFraming(HttpHead head, long lengthBytes) {
        if (head.status() == NO_CONTENT
                || head.status() == NOT_MODIFIED
                || (lengthBytes < 0 && request().minorVersion() == 0)) {
            Framing.declareNone(head);
        } else {
            Framing.declare(head, lengthBytes);
        }
        framing = Framing.ofResponse(head, stream.clientMethod());
    }

    /** Returns the start of the body for the rules, which never wait for more of it. */
    @Nullable Payload buffered() {
        byte[] bytes = first == null ? new byte[0] : ByteBufUtil.getBytes(first);
        return body == null ? null : new CopiedPayload(bytes, true, response().contentLength());
    }

    private void sendHead(HttpHead head, BodySource source) {
        // The rules may have changed the status or the framing fields.
        declareFraming(head, source.lengthBytes());
        compressing =
                compression != null
                        && mayCompress()
                        && framing != BodyKind.NONE
                        && compression.begin(head);
        if (compressing && !compressor().isChunked()) {
            framing = BodyKind.UNTIL_CLOSE;
        }
        stream.metrics().status(head.status());
        keepClient =
                exchange.keepsClient()
                        && isTruncationDetectable()
                        && !MessageHeads.isClosedByRule(head, stream);
        MessageHeads.forClient(head, keepClient, request().minorVersion());
        MessageHeads.adjustCaseForClient(head, stream);
        stream.metrics().headFollows(head.encodedBytes());
        exchange.session().services().responseStarted(stream);
        exchange.responseStarting();
        remainingBytes = framing == BodyKind.LENGTH ? source.lengthBytes() : -1;
        boolean copies = framing == BodyKind.LENGTH && !compressing;
        int extra =
                copies && first != null && first.readableBytes() <= COPY_LIMIT_BYTES
                        ? first.readableBytes()
                        : 0;
        ByteBuf out = exchange.session().loop().sendBuffer(head.encodedBytes() + extra);
        head.encodeTo(out);
        if (first != null && extra > 0) {
            stream.metrics().count(extra);
            remainingBytes -= extra;
            out.writeBytes(first);
            releaseFirst();
        }
        if (copies
                && source instanceof FileBody file
                && file.isLarge()
                && Splicer.isPlainTcp(exchange.client().channel())) {
            cork(true);
        }
        exchange.writeToClient(out);
        if (framing == BodyKind.NONE) {
            exchange.responseDone(false, keepClient);
        } else {
            mayPump = true;
            pump();
        }
    }

    private void cork(boolean on) {
        corked = on;
        TcpSockets.cork(exchange.client().channel(), on);
    }

    boolean isTruncationDetectable() {
        return framing != BodyKind.UNTIL_CLOSE;
    }

    /** Sends data while the client's channel is writable. */
    void pump() {
        BodySource source = body;
        if (!mayPump || source == null) {
            return;
        }
        mayPump = false;
        ClientConnection client = exchange.client();
        BodySource.State state = sendAvailable(source, client);
        if (body == null) {
            return; // a write failed and ended the exchange
        }
        switch (state) {
            case OPEN -> {
                mayPump = true;
                exchange.armTimers();
            }
            case ENDED -> finish(source.trailers());
            case FAILED -> exchange.respondWithError(ErrorKind.SERVER_ABORTED);
        }
        client.flush();
    }

    private BodySource.State sendAvailable(BodySource source, ClientConnection client) {
        long startBytes = remainingBytes;
        boolean atOnce = client.isWritable() && isSentAtOnce(source, client);
        while (body != null && remainingBytes != 0 && (atOnce || client.isWritable())) {
            if (startBytes - remainingBytes >= TURN_BYTES) {
                schedule(0, onReadable);
                return BodySource.State.OPEN;
            }
            if (first == null && source instanceof FileBody file && sendDirectly(file, client)) {
                continue;
            }
            ByteBuf piece = first == null ? source.read(onReadable) : first;
            first = null;
            if (piece == null) {
                boolean tooShort = source.state() == BodySource.State.ENDED && remainingBytes > 0;
                return tooShort ? BodySource.State.FAILED : source.state();
            }
            if (remainingBytes > 0 && piece.readableBytes() > remainingBytes) {
                piece.release();
                return BodySource.State.FAILED;
            }
            remainingBytes -= piece.readableBytes();
            send(piece);
        }
        // The timeout of an idle connection does not detect the progress of sendfile.
        boolean sent = remainingBytes == 0 && (!corked || client.isWritable());
        return sent ? BodySource.State.ENDED : BodySource.State.OPEN;
    }

    /**
     * Returns whether the rest of a stored body is queued as a whole, so that one system call sends
     * it. It must fit the socket's buffer, which the kernel enlarges only for a fast client.
     */
    private boolean isSentAtOnce(BodySource source, ClientConnection client) {
        return remainingBytes > MIN_BATCH_BYTES
                && remainingBytes <= TURN_BYTES
                && !compressing
                && source.isStored()
                && Splicer.isPlainTcp(client.channel())
                && remainingBytes <= client.channel().config().getOption(ChannelOption.SO_SNDBUF);
    }

    /** Sends the next part of a file with sendfile. Returns false if that is not possible. */
    private boolean sendDirectly(FileBody file, ClientConnection client) {
        FileRegion region =
                corked
                        ? file.takeRegion(
                                Addresses.descriptorOf(client.channel()), this::regionProgressed)
                        : null;
        if (region == null) {
            return false;
        }
        remainingBytes -= region.count();
        stream.metrics().count((int) region.count());
        stream.metrics().written((int) region.count());
        Splicer.send(region, client.output());
        return true;
    }

    private void regionProgressed() {
        if (mayPump) {
            exchange.armTimers();
        }
    }

    private void send(ByteBuf piece) {
        stream.metrics().count(piece.readableBytes());
        if (compressing) {
            compressor().compress(piece, piece.readableBytes());
            piece.release();
            exchange.writeToClient(Check.present(compressor().flush(), "compressed piece"));
        } else if (framing == BodyKind.CHUNKED) {
            Chunks.write(piece, exchange::writeToClient);
        } else {
            exchange.writeToClient(piece);
        }
    }

    private void finish(String trailers) {
        if (compressing) {
            exchange.writeToClient(compressor().finish(trailers));
        } else if (framing == BodyKind.CHUNKED) {
            exchange.writeToClient(Chunks.last(trailers));
        }
        exchange.responseDone(false, keepClient);
    }

    /** Releases resources when the exchange ends, successfully or not. */
    void release() {
        mayPump = false;
        if (corked) {
            cork(false);
        }
        releaseFirst();
        if (body != null) {
            body.close();
            body = null;
        }
        if (requestBody != null) {
            requestBody.abort();
        }
        transaction.close();
    }

    private void releaseFirst() {
        if (first != null) {
            first.release();
            first = null;
        }
    }

    private ResponseCompression compressor() {
        return Check.present(compression, "compression");
    }
}
