package io.aplomb.balancer.protocol.fastcgi;

import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Incremental decoder for the records of a FastCGI application. It returns response data as it arrives and buffers other records, of at most 64 KB, until they are complete. */
final class RecordReader {

    private static final int END_BYTES = 8;
    private static final int PROTOCOL_STATUS = 4;

    private final byte[] header = new byte[Records.HEADER_BYTES];
    private int headerBytes;
    private int type;
    private int id;

    /** Content bytes remaining in the current record. */
    private int left;

    private int padding;
    private byte[] kept = new byte[0];

    /** Decodes the next event. @param request the current request id; records of other requests are skipped, except standard error @return null when the input is exhausted */
    @Nullable Piece next(ByteBuf in, int request) {
        while (in.isReadable()) {
            if (headerBytes < Records.HEADER_BYTES) {
                if (readHeader(in) && isMalformed()) {
                    return new Piece.Malformed();
                }
                if (headerBytes < Records.HEADER_BYTES) {
                    return null;
                }
                if (left == 0 && type == Records.STDOUT && id == request) {
                    endContent(in);
                    return new Piece.OutputEnd();
                }
            } else if (left > 0) {
                Piece piece = content(in, request);
                if (piece != null) {
                    return piece;
                }
            }
            endContent(in);
        }
        return null;
    }

    /** Reads header bytes and returns whether the header is complete. */
    private boolean readHeader(ByteBuf in) {
        int count = Math.min(in.readableBytes(), Records.HEADER_BYTES - headerBytes);
        in.readBytes(header, headerBytes, count);
        headerBytes += count;
        if (headerBytes < Records.HEADER_BYTES) {
            return false;
        }
        type = header[1];
        id = number(2);
        left = number(4);
        padding = header[6] & 0xFF;
        kept = isKept() ? new byte[left] : kept;
        return true;
    }

    private int number(int at) {
        return (header[at] & 0xFF) << 8 | (header[at + 1] & 0xFF);
    }

    private boolean isKept() {
        return type == Records.STDERR || type == Records.END_REQUEST;
    }

    private boolean isMalformed() {
        return header[0] != Records.VERSION || (type == Records.END_REQUEST && left < END_BYTES);
    }

    private @Nullable Piece content(ByteBuf in, int request) {
        int count = Math.min(in.readableBytes(), left);
        if (type == Records.STDOUT && id == request) {
            left -= count;
            return new Piece.Output(in.readRetainedSlice(count));
        }
        if (!isKept()) {
            in.skipBytes(count);
            left -= count;
            return null;
        }
        in.readBytes(kept, kept.length - left, count);
        left -= count;
        return left > 0 ? null : whole(request);
    }

    private @Nullable Piece whole(int request) {
        byte[] content = kept;
        kept = new byte[0];
        if (type == Records.STDERR) {
            return new Piece.Errors(new String(content, StandardCharsets.ISO_8859_1));
        }
        return id == request ? new Piece.End(content[PROTOCOL_STATUS] == 0) : null;
    }

    /** Skips the padding after complete content, then expects the next header. */
    private void endContent(ByteBuf in) {
        if (left > 0 || headerBytes < Records.HEADER_BYTES) {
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
