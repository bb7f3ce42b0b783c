package io.aplomb.balancer.routing.compress;

import io.aplomb.linux.ZlibStream;
import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.util.zip.Deflater;

/** Raw deflate (RFC 1951) of one body. For the thread of its loop. */
sealed interface Compressor {

    void write(ByteBuffer data, ByteBuf out);

    /** Gives out all that was written. */
    void flush(ByteBuf out);

    void finish(ByteBuf out);

    /** The JDK's, which has one size. */
    record Standard(Deflater deflater) implements Compressor {

        /** More than the mark of a flush takes, which would else come twice. */
        private static final int LEAST_ROOM_BYTES = 64;

        @Override
        public void write(ByteBuffer data, ByteBuf out) {
            deflater.setInput(data);
            while (!deflater.needsInput()) {
                boolean _ = deflate(out, Deflater.NO_FLUSH);
            }
        }

        @Override
        public void flush(ByteBuf out) {
            boolean more;
            do {
                more = deflate(out, Deflater.SYNC_FLUSH);
            } while (more);
        }

        @Override
        public void finish(ByteBuf out) {
            deflater.finish();
            while (!deflater.finished()) {
                boolean _ = deflate(out, Deflater.NO_FLUSH);
            }
        }

        /** Whether it filled all the room there was, so that there may be more. */
        private boolean deflate(ByteBuf out, int flush) {
            out.ensureWritable(LEAST_ROOM_BYTES);
            ByteBuffer room = out.nioBuffer(out.writerIndex(), out.writableBytes());
            int written = deflater.deflate(room, flush);
            out.writerIndex(out.writerIndex() + written);
            return !room.hasRemaining();
        }
    }

    /** Of the size that {@code tune.zlib.*} asks for. */
    record Tuned(ZlibStream zlib) implements Compressor {
        @Override
        public void write(ByteBuffer data, ByteBuf out) {
            zlib.write(data, out::writeBytes);
        }

        @Override
        public void flush(ByteBuf out) {
            zlib.flush(out::writeBytes);
        }

        @Override
        public void finish(ByteBuf out) {
            zlib.finish(out::writeBytes);
        }
    }
}
