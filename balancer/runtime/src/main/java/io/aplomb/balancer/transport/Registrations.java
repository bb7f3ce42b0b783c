package io.aplomb.balancer.transport;

import io.netty.channel.Channel;
import io.netty.channel.IoEvent;
import io.netty.channel.IoHandle;
import io.netty.channel.IoHandler;
import io.netty.channel.IoOps;
import io.netty.channel.IoRegistration;
import io.netty.channel.epoll.EpollIoEvent;
import io.netty.channel.epoll.EpollIoHandle;
import io.netty.channel.epoll.EpollIoOps;
import io.netty.channel.unix.FileDescriptor;
import io.netty.util.collection.IntObjectHashMap;
import io.netty.util.collection.IntObjectMap;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stands between the channels of one loop and its epoll. For the loop's own thread.
 *
 * <ul>
 *   <li>What channels want to hear of is told to the kernel once, before the loop waits: Netty
 *       changes its mind twice for each accepted connection and four times for each one it makes.
 *   <li>A {@link Splicer}, or else {@link ShortReads}, gets a socket's input before Netty reads it.
 *   <li>Netty 4.2.18 takes a descriptor out of epoll when no event is wanted, and forgets that it
 *       did: the next wish fails with ENOENT and the connection is lost, with what was to be sent.
 *       Here such a descriptor stays, told of edges only: a level would report the peer's end
 *       without pause.
 *   <li>A socket that one read has emptied many times in a row is told of edges only, which spares
 *       the kernel a second look after each event. Netty counts on levels: as soon as it gets an
 *       event they are asked for again, and the kernel then reports all that is still so.
 * </ul>
 */
final class Registrations {

    private static final Logger LOG = LoggerFactory.getLogger(Registrations.class);

    /** A change of mode is a system call, and costs what edges save on some eight events. */
    private static final int SHORT_READS_BEFORE_EDGES = 16;

    /** Each at most once. */
    private final Deque<Entry> changed = new ArrayDeque<>();

    private final IntObjectMap<Splicer> splicers = new IntObjectHashMap<>();

    private final RunQueue queue;
    private final SocketBudget sockets;

    Registrations(RunQueue queue, SocketBudget sockets) {
        this.queue = queue;
        this.sockets = sockets;
    }

    IoRegistration register(IoHandler events, IoHandle handle) throws Exception {
        if (!(handle instanceof EpollIoHandle channel)) {
            return events.register(handle);
        }
        Events fromEpoll = new Events(channel);
        fromEpoll.entry = new Entry(events.register(fromEpoll), channel);
        return fromEpoll.entry;
    }

    /** Offers the input of a registered descriptor to a splicer, until either is over. */
    void divert(int descriptor, Splicer splicer) {
        splicers.put(descriptor, splicer);
    }

    /** Tells the kernel what has changed. */
    void commit() {
        for (Entry entry = changed.poll(); entry != null; entry = changed.poll()) {
            entry.commit();
        }
    }

    /** The way from a channel to epoll. Netty's constants of epoll load only where that works. */
    private final class Entry implements IoRegistration {
        /** With EPOLLPRI: a read stops short at urgent data, though more may wait behind it. */
        private static final EpollIoOps EDGES = EpollIoOps.EPOLLET.with(EpollIoOps.valueOf(0x2));

        private final IoRegistration registration;
        private final EpollIoHandle channel;
        private EpollIoOps committed = EpollIoOps.NONE;
        private EpollIoOps wanted = EpollIoOps.NONE;
        private int shortReads;
        private boolean queued;

        Entry(IoRegistration registration, EpollIoHandle channel) {
            this.registration = registration;
            this.channel = channel;
        }

        @Override
        public long submit(IoOps ops) {
            boolean leaves = ops.equals(EpollIoOps.NONE) && !committed.equals(EpollIoOps.NONE);
            wanted = leaves ? EpollIoOps.EPOLLET : (EpollIoOps) ops;
            change();
            return 0;
        }

        private void change() {
            if (!queued) {
                queued = true;
                changed.add(this);
            }
        }

        /** An event is dealt with, by a read that has emptied the socket or in another way. */
        void handled(boolean emptied) {
            boolean before = wantsEdges();
            shortReads = emptied ? Math.min(shortReads + 1, SHORT_READS_BEFORE_EDGES) : 0;
            if (wantsEdges() != before) {
                change();
            }
        }

        private boolean wantsEdges() {
            return shortReads == SHORT_READS_BEFORE_EDGES;
        }

        void commit() {
            queued = false;
            EpollIoOps ops = wantsEdges() ? wanted.with(EDGES) : wanted;
            if (ops.equals(committed)) {
                return;
            }
            committed = ops;
            try {
                registration.submit(ops);
            } catch (UncheckedIOException refused) {
                LOG.warn("a connection is closed: {}", refused.getMessage());
                if (channel instanceof Channel.Unsafe unsafe) {
                    unsafe.close(unsafe.voidPromise());
                }
            }
        }

        @Override
        @SuppressWarnings("TypeParameterUnusedInFormals") // Netty's signature
        public <T> T attachment() {
            return registration.attachment();
        }

        @Override
        public boolean isValid() {
            return registration.isValid();
        }

        @Override
        public boolean cancel() {
            return registration.cancel();
        }
    }

    /** The way from epoll to a channel. */
    @SuppressWarnings("try") // Netty's signature of close
    private final class Events implements EpollIoHandle {
        private final EpollIoHandle channel;
        private final @Nullable ShortReads reads;

        @SuppressWarnings("NullAway.Init") // made with it, before any event
        private Entry entry;

        Events(EpollIoHandle channel) {
            this.channel = channel;
            this.reads = ShortReads.of(channel);
        }

        @Override
        public void handle(IoRegistration registration, IoEvent event) {
            if (queue.isActive()) {
                queue.add(
                        fd().intValue(),
                        () -> {
                            if (registration.isValid()) { // an earlier event may have closed it
                                deliver(registration, event);
                            }
                        });
            } else {
                deliver(registration, event);
            }
        }

        private void deliver(IoRegistration registration, IoEvent event) {
            Splicer splicer = splicers.isEmpty() ? null : splicers.get(fd().intValue());
            if (splicer != null && splicer.isOver()) {
                splicers.remove(fd().intValue());
                splicer = null;
            }
            EpollIoOps ready = ((EpollIoEvent) event).ops();
            boolean plain = splicer == null && ready.equals(EpollIoOps.EPOLLIN);
            boolean emptied = plain && reads != null && reads.read();
            entry.handled(emptied);
            if (splicer != null) {
                splice(splicer, registration, event);
            } else if (!emptied) {
                channel.handle(registration, event);
            }
        }

        private void splice(Splicer splicer, IoRegistration registration, IoEvent event) {
            EpollIoOps ready = ((EpollIoEvent) event).ops();
            boolean readable =
                    ready.contains(EpollIoOps.EPOLLIN) && !ready.contains(EpollIoOps.EPOLLERR);
            if (!readable || !splicer.forward()) {
                channel.handle(registration, event);
            } else if (ready.contains(EpollIoOps.EPOLLOUT) && registration.isValid()) {
                // The end of the input, if it has come too, is a level: it is reported again.
                channel.handle(registration, (EpollIoEvent) () -> EpollIoOps.EPOLLOUT);
            }
        }

        @Override
        public FileDescriptor fd() {
            return channel.fd();
        }

        @Override
        public void registered() {
            sockets.opened();
            queue.forget(fd().intValue()); // the number may have been another socket's
            channel.registered();
        }

        @Override
        public void unregistered() {
            splicers.remove(fd().intValue());
            sockets.closed();
            channel.unregistered();
        }

        @Override
        public void close() throws Exception {
            channel.close();
        }
    }
}
