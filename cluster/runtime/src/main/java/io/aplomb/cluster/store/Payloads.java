package io.aplomb.cluster.store;

import com.google.protobuf.ByteString;
import io.aplomb.cluster.store.proto.StoreProto;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.Deflater;
import java.util.zip.InflaterInputStream;

/** Compression of the commands in the log and of the parts of a snapshot. */
final class Payloads {
    /** Minimum size for compression. Smaller payloads gain too little. */
    private static final int DEFLATED_FROM_BYTES = 4096;

    private Payloads() {}

    static StoreProto.Payload pack(byte[] plain) {
        StoreProto.Payload.Builder out = StoreProto.Payload.newBuilder();
        if (plain.length >= DEFLATED_FROM_BYTES) {
            ByteString deflated = deflate(plain);
            if (deflated.size() < plain.length) {
                return out.setDeflated(deflated).build();
            }
        }
        return out.setPlain(ByteString.copyFrom(plain)).build();
    }

    /**
     * Returns the original bytes.
     *
     * @throws IOException if the payload is damaged, or in a form that this build does not know
     */
    static byte[] unpack(StoreProto.Payload payload) throws IOException {
        return switch (payload.getFormCase()) {
            case PLAIN -> payload.getPlain().toByteArray();
            case DEFLATED -> inflate(payload.getDeflated());
            case FORM_NOT_SET -> throw new IOException("a payload is in an unknown form");
        };
    }

    private static ByteString deflate(byte[] plain) {
        try (Deflater deflater = new Deflater(Deflater.BEST_SPEED)) {
            deflater.setInput(plain);
            deflater.finish();
            ByteString.Output out = ByteString.newOutput();
            byte[] part = new byte[8192];
            while (!deflater.finished()) {
                out.write(part, 0, deflater.deflate(part));
            }
            return out.toByteString();
        }
    }

    private static byte[] inflate(ByteString deflated) throws IOException {
        try (InputStream in = new InflaterInputStream(deflated.newInput())) {
            return in.readAllBytes();
        }
    }
}
