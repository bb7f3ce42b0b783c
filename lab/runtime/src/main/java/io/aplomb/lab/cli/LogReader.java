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
    private static final int PIECE_BYTES = 64 << 10;

    private final Map<Path, Long> read = new LinkedHashMap<>();
    private final PrintStream out;
    private Path last = Path.of("");

    LogReader(List<Path> files, PrintStream out) {
        files.forEach(file -> read.put(file, 0L));
        this.out = out;
    }

    /** Prints the files. @param follow whether to keep printing until the files are removed with their lab */
    void read(boolean follow) throws IOException {
        boolean there = printNews();
        while (follow && there && !out.checkError()) {
            try {
                TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
                return;
            }
            there = printNews();
        }
    }

    /** Prints new content. Returns whether any of the files exists. */
    private boolean printNews() throws IOException {
        boolean any = false;
        for (Map.Entry<Path, Long> file : read.entrySet()) {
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
            ByteBuffer piece = ByteBuffer.allocate(PIECE_BYTES);
            while (channel.read(piece) > 0) {
                if (read.size() > 1 && !last.equals(file)) {
                    out.println("==> " + file.getFileName() + " <==");
                    last = file;
                }
                out.write(piece.array(), 0, piece.position());
                piece.clear();
            }
            return channel.position();
        }
    }
}
