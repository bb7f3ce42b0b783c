package io.aplomb.platform.node;

import io.aplomb.linux.SystemError;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.function.LongConsumer;

/**
 * The last answer of a machine to an {@link Upload}. Immutable.
 *
 * <p>Each answer begins with a number in eight bytes. While the machine works, that is the count of
 * the bytes that it has unpacked. The receipt has -1, and then its components.
 *
 * @param matches whether the files give the release's digest
 * @param problem why they cannot be stored, or an empty text
 */
record Receipt(boolean matches, String problem) {
    private static final long LAST = -1;
    private static final int MAX_PROBLEM_CHARS = 2_000;

    static Receipt of(IOException failure) {
        String text = SystemError.reason(failure);
        return new Receipt(false, text.substring(0, Math.min(text.length(), MAX_PROBLEM_CHARS)));
    }

    static void writeProgress(OutputStream out, long doneBytes) throws IOException {
        out.write(ByteBuffer.allocate(Long.BYTES).putLong(doneBytes).array());
    }

    void write(OutputStream target) throws IOException {
        DataOutputStream out = new DataOutputStream(new BufferedOutputStream(target));
        out.writeLong(LAST);
        out.writeBoolean(matches);
        out.writeUTF(problem);
        out.flush();
    }

    static Receipt await(InputStream source, LongConsumer progress) throws IOException {
        DataInputStream in = new DataInputStream(source);
        for (long number = in.readLong(); number != LAST; number = in.readLong()) {
            progress.accept(number);
        }
        return new Receipt(in.readBoolean(), in.readUTF());
    }

    /** Returns false if the digest is wrong, and fails if there is another problem. */
    boolean isComplete() throws IOException {
        if (!problem.isEmpty()) {
            throw new IOException(problem);
        }
        return matches;
    }
}
