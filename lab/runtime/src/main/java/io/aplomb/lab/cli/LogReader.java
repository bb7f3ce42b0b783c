package io.aplomb.lab.cli;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Prints and optionally follows log files, like tail(1). */
final class LogReader {
    private static final int PAUSE_MS = 100;
    private static final int BUFFER_BYTES = 64 << 10;

    private final Map<Path, Long> positions = new LinkedHashMap<>();
    private final PrintStream out;
    private Path last = Path.of("");

    LogReader(List<Path> files, PrintStream out) {
        files.forEach(file -> positions.put(file, 0L));
        this.out = out;
    }

    /**
     * Prints the files.
     *
     * @param follow whether to keep printing until the files are removed with their lab
     */
    void read(boolean follow) throws IOException {
        boolean exists = printNew();
        while (follow && exists && !out.checkError()) {
            try {
                TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
                return;
            }
            exists = printNew();
        }
    }

    /** Prints new content. Returns whether any of the files exists. */
    private boolean printNew() throws IOException {
        boolean any = false;
        for (Map.Entry<Path, Long> file : positions.entrySet()) {
            if (Files.exists(file.getKey())) {
                any = true;
                file.setValue(printFrom(file.getKey(), file.getValue()));
            }
        }
        out.flush();
        return any;
    }

    private long printFrom(Path file, long position) throws IOException {
        try (SeekableByteChannel channel = Files.newByteChannel(file).position(position)) {
            ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
            while (channel.read(buffer) > 0) {
                if (positions.size() > 1 && !last.equals(file)) {
                    out.println("==> " + file.getFileName() + " <==");
                    last = file;
                }
                out.write(buffer.array(), 0, buffer.position());
                buffer.clear();
            }
            return channel.position();
        }
    }
}
