package io.aplomb.balancer.routing.files;

import io.aplomb.base.Check;
import io.aplomb.linux.FileCalls;
import java.lang.foreign.MemorySegment;

/**
 * An open regular file. It is closed when the request, its body, and any read or send in progress
 * have all released it. Confined to one event loop, except for {@link #readWaiting}.
 */
public final class OpenFile {
    private static final int SAMPLE_DISTANCE_BYTES = 512 << 10;

    private final int descriptor;
    private final Storage storage;
    private int references = 1;

    OpenFile(int descriptor, Storage storage) {
        this.descriptor = descriptor;
        this.storage = storage;
    }

    /** Reads without waiting. Returns the byte count, which is not positive if that failed. */
    int readCached(long position, MemorySegment target) {
        return storage == Storage.REMOTE
                ? 0
                : FileThreads.calls().read(descriptor, position, target, storage == Storage.LOCAL);
    }

    /** Reads on one of the {@link FileThreads}. */
    int readWaiting(long position, MemorySegment target) {
        return FileThreads.calls().read(descriptor, position, target, false);
    }

    /** Returns whether the ends of a range, and samples between them, are in the page cache. */
    boolean isCached(long position, int countBytes) {
        if (storage != Storage.LOCAL) {
            return storage == Storage.MEMORY;
        }
        FileCalls calls = FileThreads.calls();
        long last = position + countBytes - 1;
        for (long at = position; at < last; at += SAMPLE_DISTANCE_BYTES) {
            if (!calls.isCached(descriptor, at)) {
                return false;
            }
        }
        return calls.isCached(descriptor, last);
    }

    int send(long position, int countBytes, int socket) {
        return FileThreads.calls().send(descriptor, position, countBytes, socket);
    }

    OpenFile retain() {
        Check.state(references++ > 0, "the file is open");
        return this;
    }

    void release() {
        if (--references != 0) {
            return;
        }
        if (storage == Storage.REMOTE) {
            FileThreads.close(descriptor);
        } else {
            FileThreads.calls().close(descriptor);
        }
    }
}
