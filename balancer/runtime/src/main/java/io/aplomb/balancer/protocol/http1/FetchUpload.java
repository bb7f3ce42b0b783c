package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.routing.cache.BodySource;
import io.netty.buffer.ByteBuf;

/** Sender of the request body of a {@link ServerFetch}, paced by the server. */
final class FetchUpload {
    private final BodySource source;
    private final boolean chunked;
    private final Runnable onProgress;
    private final Runnable onFailure;
    private boolean finished;

    FetchUpload(BodySource source, Runnable onProgress, Runnable onFailure) {
        this.source = source;
        this.chunked = source.lengthBytes() < 0;
        this.onProgress = onProgress;
        this.onFailure = onFailure;
    }

    boolean isFinished() {
        return finished;
    }

    /** Sends data while the server's channel is writable. */
    void pump(ServerConnection server) {
        while (!finished && server.isWritable()) {
            ByteBuf piece = source.read(() -> pump(server));
            if (piece == null) {
                end(server);
                break;
            }
            onProgress.run();
            if (chunked) {
                Chunks.write(piece, server::write);
            } else {
                server.write(piece);
            }
        }
        server.flush();
    }

    private void end(ServerConnection server) {
        if (source.state() == BodySource.State.FAILED) {
            onFailure.run();
        } else if (source.state() == BodySource.State.ENDED) {
            finished = true;
            if (chunked) {
                server.write(Chunks.last(""));
            }
        }
    }

    void close() {
        finished = true;
        source.close();
    }
}
