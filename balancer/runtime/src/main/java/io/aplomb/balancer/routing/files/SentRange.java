package io.aplomb.balancer.routing.files;

import io.aplomb.balancer.transport.DescriptorRegion;
import io.aplomb.linux.SystemCallException;
import java.io.IOException;
import java.nio.channels.WritableByteChannel;

/** Outbound message for a range of a file. Releasing it releases the file. */
final class SentRange extends DescriptorRegion {
    private final OpenFile file;
    private final long start;
    private final int socket;
    private final Runnable onProgress;
    private int sentBytes;

    SentRange(OpenFile file, long start, int countBytes, int socket, Runnable onProgress) {
        super(countBytes);
        this.file = file;
        this.start = start;
        this.socket = socket;
        this.onProgress = onProgress;
    }

    @Override
    public long transferTo(WritableByteChannel unused, long position) throws IOException {
        int sent = file.send(start + sentBytes, (int) count() - sentBytes, socket);
        if (sent == -SystemCallException.EAGAIN || sent == -SystemCallException.EINTR) {
            return 0;
        }
        if (sent <= 0) {
            throw new IOException(
                    sent == 0 ? "the file was truncated" : "sendfile: errno " + -sent);
        }
        sentBytes += sent;
        onProgress.run();
        return sent;
    }

    @Override
    public long transferred() {
        return sentBytes;
    }

    @Override
    protected void deallocate() {
        file.release();
    }
}
