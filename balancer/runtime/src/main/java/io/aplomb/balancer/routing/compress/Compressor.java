package io.aplomb.balancer.routing.compress;

import io.aplomb.linux.ZlibStream;
import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.util.zip.Deflater;

/** Raw deflate compressor (RFC 1951) for one body. Confined to one event loop. */
sealed interface Compressor {

    void write(ByteBuffer data, ByteBuf out);

    /** Outputs all data written so far. */
    void flush(ByteBuf out);

    void finish(ByteBuf out);

    /** Compressor based on the JDK's {@link Deflater}, whose window and memory sizes are fixed. */
    record Standard(Deflater deflater) implements Compressor {

        /** Larger than a flush marker, which would otherwise be emitted twice. */
        private static final int MIN_OUTPUT_BYTES = 64;

        @Override
        public void write(ByteBuffer data, ByteBuf out) {
            deflater.setInput(data);
            while (!deflater.needsInput()) {
                deflate(out, Deflater.NO_FLUSH);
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
                deflate(out, Deflater.NO_FLUSH);
            }
        }

        /**
         * Returns whether the output buffer was filled, in which case more output may be pending.
         */
        private boolean deflate(ByteBuf out, int flush) {
            out.ensureWritable(MIN_OUTPUT_BYTES);
            ByteBuffer output = out.nioBuffer(out.writerIndex(), out.writableBytes());
            int written = deflater.deflate(output, flush);
            out.writerIndex(out.writerIndex() + written);
            return !output.hasRemaining();
        }
    }

    /** Compressor based on zlib, with the sizes set by {@code tune.zlib.*}. */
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
