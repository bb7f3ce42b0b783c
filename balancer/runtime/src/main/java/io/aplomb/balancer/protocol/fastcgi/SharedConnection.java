package io.aplomb.balancer.protocol.fastcgi;

import io.aplomb.balancer.model.FastCgiApp;
import io.aplomb.base.Check;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * FastCGI connection that multiplexes requests (specification section 3.3), optionally after
 * querying the application's limits (section 4.1). FastCGI has no flow control, so one slow client
 * stalls all requests. Confined to one event loop.
 */
public final class SharedConnection extends ByteToMessageDecoder {

    private static final String MAX_REQS = "FCGI_MAX_REQS";
    private static final String MPXS_CONNS = "FCGI_MPXS_CONNS";
    private static final int MAX_ID = 65_535;

    // Offsets in the header of a record.
    private static final int TYPE = 1;
    private static final int ID = 2;
    private static final int LENGTH = 4;
    private static final int PADDING = 6;

    /** Callbacks to the pool that owns the connection. */
    public interface Owner {
        /** Called when the request limit is known. */
        void ready();

        /** Called when the last open request has closed. */
        void idle();
    }

    private final Channel socket;
    private final FastCgiApp.Multiplexing sharing;
    private final Owner owner;

    /**
     * Requests by id, until the application ends them. An aborted request still counts toward the
     * limit.
     */
    private final Map<Integer, RequestChannel> requests = new HashMap<>();

    /** Maximum number of concurrent requests, or 0 until known. */
    private int maxRequests;

    private int lastId;
    private int openCount;
    private int pausedCount;

    public SharedConnection(Channel socket, FastCgiApp.Multiplexing sharing, Owner owner) {
        this.socket = socket;
        this.sharing = sharing;
        this.owner = owner;
    }

    /**
     * Starts the connection, once it is established and this handler is in the socket's pipeline.
     */
    public void start() {
        if (!sharing.queriesValues()) {
            applyLimits(Map.of());
            return;
        }
        ByteBuf names = Unpooled.buffer();
        FastCgiRecords.pair(names, MAX_REQS, "");
        FastCgiRecords.pair(names, MPXS_CONNS, "");
        ByteBuf record = socket.alloc().ioBuffer();
        FastCgiRecords.header(record, FastCgiRecords.GET_VALUES, 0, names.readableBytes());
        ChannelFuture _ = socket.writeAndFlush(record.writeBytes(names), socket.voidPromise());
    }

    /**
     * Returns whether the connection can take another request and is not stalled by a slow client.
     */
    public boolean hasCapacity() {
        return socket.isActive() && pausedCount == 0 && requests.size() < maxRequests;
    }

    /** Opens a channel for one request, for use with a {@link FastCgiHandler}. */
    public Channel open() {
        Check.state(requests.size() < maxRequests, "room for a request");
        do {
            lastId = lastId % MAX_ID + 1;
        } while (requests.containsKey(lastId));
        RequestChannel channel = new RequestChannel(this, socket, lastId);
        requests.put(lastId, channel);
        openCount++;
        ChannelFuture _ = socket.eventLoop().register(channel);
        return channel;
    }

    void pause(boolean paused) {
        pausedCount += paused ? 1 : -1;
        socket.config().setAutoRead(pausedCount == 0);
    }

    void closed(RequestChannel channel) {
        if (!channel.hasStarted()) {
            requests.remove(channel.requestId(), channel);
        }
        openCount--;
        if (openCount == 0) {
            owner.idle();
        }
    }

    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) {
        int at = in.readerIndex();
        if (in.getByte(at) != FastCgiRecords.VERSION) {
            in.skipBytes(in.readableBytes());
            ChannelFuture _ = ctx.close();
            return;
        }
        if (in.isReadable(FastCgiRecords.HEADER_BYTES)) {
            int size =
                    FastCgiRecords.HEADER_BYTES
                            + in.getUnsignedShort(at + LENGTH)
                            + in.getUnsignedByte(at + PADDING);
            if (in.isReadable(size)) {
                route(in.readSlice(size));
            }
        }
    }

    private void route(ByteBuf record) {
        int type = record.getByte(TYPE);
        int id = record.getUnsignedShort(ID);
        if (id == 0 && maxRequests == 0) {
            // Section 4.2: any other reply means that the application does not support the query.
            applyLimits(
                    type == FastCgiRecords.GET_VALUES_RESULT
                            ? FastCgiRecords.pairs(
                                    record.slice(
                                            FastCgiRecords.HEADER_BYTES,
                                            record.getUnsignedShort(LENGTH)))
                            : Map.of());
            return;
        }
        RequestChannel channel =
                type == FastCgiRecords.END_REQUEST ? requests.remove(id) : requests.get(id);
        if (channel != null && channel.isOpen()) {
            channel.pipeline().fireChannelRead(record.copy()).fireChannelReadComplete();
        }
    }

    private void applyLimits(Map<String, String> values) {
        String limit = values.getOrDefault(MAX_REQS, "");
        boolean multiplexes =
                values.containsKey(MPXS_CONNS)
                        ? values.get(MPXS_CONNS).equals("1")
                        : sharing.multiplexes();
        maxRequests =
                multiplexes
                        ? Math.clamp(
                                limit.matches("[0-9]{1,9}")
                                        ? Integer.parseInt(limit)
                                        : sharing.maxRequests(),
                                1,
                                MAX_ID)
                        : 1;
        owner.ready();
    }

    /**
     * Overrides the decoder's version, which would keep reading while paused because it sees no
     * decoded message.
     */
    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        discardSomeReadBytes();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        if (socket.isWritable()) {
            List.copyOf(requests.values()).forEach(Channel::flush);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) throws Exception {
        super.channelInactive(ctx);
        for (RequestChannel channel : List.copyOf(requests.values())) {
            channel.pipeline().fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
        }
    }
}
