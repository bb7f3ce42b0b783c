package io.aplomb.balancer.protocol.fastcgi;

import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Incremental decoder for the records of a FastCGI application. It returns response data as it
 * arrives and buffers other records, of at most 64 KB, until they are complete.
 */
final class RecordReader {

    private static final int END_BYTES = 8;
    private static final int PROTOCOL_STATUS = 4;

    private final byte[] header = new byte[FastCgiRecords.HEADER_BYTES];
    private int headerBytes;
    private int type;
    private int id;

    /** Content bytes remaining in the current record. */
    private int remainingBytes;

    private int padding;
    private byte[] buffered = new byte[0];

    /**
     * Decodes the next event.
     *
     * @param request the current request id; records of other requests are skipped, except standard
     *     error
     * @return null when the input is exhausted
     */
    @Nullable FastCgiEvent next(ByteBuf in, int request) {
        while (in.isReadable()) {
            if (headerBytes < FastCgiRecords.HEADER_BYTES) {
                if (readHeader(in) && isMalformed()) {
                    return new FastCgiEvent.Malformed();
                }
                if (headerBytes < FastCgiRecords.HEADER_BYTES) {
                    return null;
                }
                if (remainingBytes == 0 && type == FastCgiRecords.STDOUT && id == request) {
                    endContent(in);
                    return new FastCgiEvent.OutputEnd();
                }
            } else if (remainingBytes > 0) {
                FastCgiEvent event = content(in, request);
                if (event != null) {
                    return event;
                }
            }
            endContent(in);
        }
        return null;
    }

    /** Reads header bytes and returns whether the header is complete. */
    private boolean readHeader(ByteBuf in) {
        int count = Math.min(in.readableBytes(), FastCgiRecords.HEADER_BYTES - headerBytes);
        in.readBytes(header, headerBytes, count);
        headerBytes += count;
        if (headerBytes < FastCgiRecords.HEADER_BYTES) {
            return false;
        }
        type = header[1];
        id = number(2);
        remainingBytes = number(4);
        padding = header[6] & 0xFF;
        buffered = isBuffered() ? new byte[remainingBytes] : buffered;
        return true;
    }

    private int number(int at) {
        return (header[at] & 0xFF) << 8 | (header[at + 1] & 0xFF);
    }

    private boolean isBuffered() {
        return type == FastCgiRecords.STDERR || type == FastCgiRecords.END_REQUEST;
    }

    private boolean isMalformed() {
        return header[0] != FastCgiRecords.VERSION
                || (type == FastCgiRecords.END_REQUEST && remainingBytes < END_BYTES);
    }

    private @Nullable FastCgiEvent content(ByteBuf in, int request) {
        int count = Math.min(in.readableBytes(), remainingBytes);
        if (type == FastCgiRecords.STDOUT && id == request) {
            remainingBytes -= count;
            return new FastCgiEvent.Output(in.readRetainedSlice(count));
        }
        if (!isBuffered()) {
            in.skipBytes(count);
            remainingBytes -= count;
            return null;
        }
        in.readBytes(buffered, buffered.length - remainingBytes, count);
        remainingBytes -= count;
        return remainingBytes > 0 ? null : completeRecord(request);
    }

    private @Nullable FastCgiEvent completeRecord(int request) {
        byte[] content = buffered;
        buffered = new byte[0];
        if (type == FastCgiRecords.STDERR) {
            return new FastCgiEvent.Errors(new String(content, StandardCharsets.ISO_8859_1));
        }
        return id == request ? new FastCgiEvent.End(content[PROTOCOL_STATUS] == 0) : null;
    }

    /** Skips the padding after complete content, then expects the next header. */
    private void endContent(ByteBuf in) {
        if (remainingBytes > 0 || headerBytes < FastCgiRecords.HEADER_BYTES) {
            return;
        }
        int count = Math.min(in.readableBytes(), padding);
        in.skipBytes(count);
        padding -= count;
        if (padding == 0) {
            headerBytes = 0;
        }
    }
}
