package io.aplomb.linux;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.Closeable;
import java.lang.invoke.MethodHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Directory watcher that reports files closed after writing, moved or deleted (inotify(7)). Unlike
 * {@code WatchService}, it reports a write only when the writer closes the file, so readers do not
 * see partial content. Not thread-safe.
 */
public final class DirectoryEvents implements Closeable {

    private static final int IN_CLOEXEC = 0x80000;
    private static final int IN_NONBLOCK = 0x800;

    private static final int IN_MODIFY = 0x0000_0002;
    private static final int IN_CLOSE_WRITE = 0x0000_0008;
    private static final int IN_MOVED_FROM = 0x0000_0040;
    private static final int IN_MOVED_TO = 0x0000_0080;
    private static final int IN_DELETE = 0x0000_0200;
    private static final int IN_DELETE_SELF = 0x0000_0400;
    private static final int IN_MOVE_SELF = 0x0000_0800;
    private static final int IN_Q_OVERFLOW = 0x0000_4000;
    private static final int IN_IGNORED = 0x0000_8000;
    private static final int IN_ONLYDIR = 0x0100_0000;

    private static final int WANTED =
            IN_CLOSE_WRITE
                    | IN_MOVED_FROM
                    | IN_MOVED_TO
                    | IN_DELETE
                    | IN_DELETE_SELF
                    | IN_MOVE_SELF
                    | IN_ONLYDIR;

    private static final int HEADER_BYTES = 16;
    private static final int MASK_OFFSET = 4;
    private static final int LENGTH_OFFSET = 12;
    private static final int READ_BYTES = 16_384;

    private static final MethodHandle INOTIFY_INIT1 = Libc.intFunction("inotify_init1", JAVA_INT);
    private static final MethodHandle INOTIFY_ADD_WATCH =
            Libc.intFunction("inotify_add_watch", JAVA_INT, ADDRESS, JAVA_INT);
    private static final MethodHandle INOTIFY_RM_WATCH =
            Libc.intFunction("inotify_rm_watch", JAVA_INT, JAVA_INT);

    private final int fd;

    private DirectoryEvents(int fd) {
        this.fd = fd;
    }

    /** Change notification. */
    public sealed interface Event {

        /** The named file was written, moved or deleted. */
        record Changed(int watch, String name) implements Event {}

        /** The directory was deleted or renamed and is no longer watched. */
        record DirectoryGone(int watch) implements Event {}

        /** The kernel's queue overflowed and events were lost. */
        record Lost() implements Event {}
    }

    /** Creates a watcher with no watches. */
    public static DirectoryEvents open() throws SystemCallException {
        return new DirectoryEvents(
                Libc.call(
                        "inotify_init1",
                        (_, state) ->
                                (int) INOTIFY_INIT1.invokeExact(state, IN_CLOEXEC | IN_NONBLOCK)));
    }

    /** Returns the descriptor for {@link Poller}. */
    public int fd() {
        return fd;
    }

    /**
     * Starts watching the files in a directory.
     *
     * @return the watch descriptor that identifies the directory in events
     * @throws SystemCallException with ENOENT, ENOTDIR, EACCES or ENOSPC, among others
     */
    public int watch(String directory) throws SystemCallException {
        return watch(directory, WANTED);
    }

    /** Like {@link #watch(String)}, but reports every write to a file, and no other change. */
    public int watchWrites(String directory) throws SystemCallException {
        return watch(directory, IN_MODIFY | IN_ONLYDIR);
    }

    private int watch(String directory, int mask) throws SystemCallException {
        return Libc.call(
                "inotify_add_watch " + directory,
                (arena, state) ->
                        (int)
                                INOTIFY_ADD_WATCH.invokeExact(
                                        state, fd, arena.allocateFrom(directory), mask));
    }

    /** Returns the events received since the last call, without blocking. */
    public List<Event> take() throws SystemCallException {
        List<Event> events = new ArrayList<>();
        try {
            while (true) {
                read(ByteBuffer.wrap(Descriptors.read(fd, READ_BYTES)), events);
            }
        } catch (SystemCallException e) {
            if (e.errno() != SystemCallException.EAGAIN) {
                throw e;
            }
            return events;
        }
    }

    /** Decodes a sequence of {@code struct inotify_event}. */
    private void read(ByteBuffer in, List<Event> events) throws SystemCallException {
        in.order(ByteOrder.nativeOrder());
        while (in.remaining() >= HEADER_BYTES) {
            int at = in.position();
            int watch = in.getInt(at);
            int mask = in.getInt(at + MASK_OFFSET);
            byte[] name = new byte[in.getInt(at + LENGTH_OFFSET)];
            in.position(at + HEADER_BYTES).get(name);
            if ((mask & IN_Q_OVERFLOW) != 0) {
                events.add(new Event.Lost());
            } else if ((mask & IN_MOVE_SELF) != 0) {
                removeWatch(watch); // The kernel responds with IN_IGNORED.
            } else if ((mask & IN_IGNORED) != 0) {
                events.add(new Event.DirectoryGone(watch));
            } else if ((mask & IN_DELETE_SELF) == 0) { // IN_IGNORED follows IN_DELETE_SELF.
                events.add(new Event.Changed(watch, text(name)));
            }
        }
    }

    private void removeWatch(int watch) throws SystemCallException {
        int _ =
                Libc.call(
                        "inotify_rm_watch",
                        (_, state) -> (int) INOTIFY_RM_WATCH.invokeExact(state, fd, watch));
    }

    private static String text(byte[] zeroPadded) {
        int length = 0;
        while (length < zeroPadded.length && zeroPadded[length] != 0) {
            length++;
        }
        return new String(zeroPadded, 0, length, StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        Descriptors.release(fd);
    }
}
