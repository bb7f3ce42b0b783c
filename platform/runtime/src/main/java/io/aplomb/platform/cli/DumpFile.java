package io.aplomb.platform.cli;

import io.aplomb.base.text.Amounts;
import io.aplomb.databases.client.TransferMeter;
import io.aplomb.host.process.ThisComputer;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.zip.GZIPOutputStream;

/**
 * The file that {@code aplomb db dump} writes. It appears only when it is complete, and only its
 * owner can read it. Immutable.
 *
 * @param name a path, which is compressed if it ends in {@code .gz}, or {@code -} for the standard
 *     output
 * @param err receives the progress
 */
record DumpFile(String name, PrintStream err) {
    static final String STANDARD_OUTPUT = "-";

    private static final int BUFFER_BYTES = 1 << 16;

    /** The writer of a dump. */
    interface Contents {
        /** Writes it without closing the stream, and fails unless it is complete. */
        void writeTo(OutputStream out) throws IOException, InterruptedException;
    }

    /** Fails unless the file can be created. */
    void check() throws IOException, InterruptedException {
        if (!name.equals(STANDARD_OUTPUT)) {
            FileTransfer.checkNew(Path.of(name));
        } else if (ThisComputer.isOutputATerminal()) {
            throw new IOException(
                    "a dump is not written to a terminal; name a file, or use a pipe");
        }
    }

    void write(Contents contents) throws IOException, InterruptedException {
        if (name.equals(STANDARD_OUTPUT)) {
            // The usual stream replaces control characters.
            contents.writeTo(new FileOutputStream(FileDescriptor.out));
            return;
        }
        Path file = Path.of(name).toAbsolutePath();
        Path partial =
                Files.createTempFile(
                        Objects.requireNonNull(file.getParent()),
                        file.getFileName() + ".",
                        ".partial");
        partial.toFile().deleteOnExit();
        try (FileChannel channel =
                FileChannel.open(partial, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS)) {
            OutputStream plain = Channels.newOutputStream(channel);
            OutputStream out =
                    name.endsWith(".gz") ? new GZIPOutputStream(plain, BUFFER_BYTES) : plain;
            try (TransferMeter meter = new TransferMeter(0, text -> err.println("  " + text))) {
                contents.writeTo(meter.counting(out));
            }
            if (out instanceof GZIPOutputStream compressed) {
                compressed.finish();
            }
            channel.force(true);
            Files.move(partial, file);
            err.printf("Wrote %s, %s.%n", name, Amounts.size(channel.size()));
        } finally {
            Files.deleteIfExists(partial);
        }
    }
}
