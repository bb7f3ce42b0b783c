package io.aplomb.platform.apply;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/** An output stream that passes on each line that is not blank. Not thread-safe. */
public final class LineOutput extends OutputStream {
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private final Consumer<String> receiver;

    private LineOutput(Consumer<String> receiver) {
        this.receiver = receiver;
    }

    /** Returns a thread-safe stream whose lines go to a receiver. */
    public static PrintStream to(Consumer<String> receiver) {
        return new PrintStream(new LineOutput(receiver), true, StandardCharsets.UTF_8);
    }

    @Override
    public void write(byte[] bytes, int from, int length) {
        for (int i = from; i < from + length; i++) {
            write(bytes[i]);
        }
    }

    @Override
    public void write(int next) {
        if (next != '\n') {
            line.write(next);
            return;
        }
        String text = line.toString(StandardCharsets.UTF_8);
        line.reset();
        if (!text.isBlank()) {
            receiver.accept(text);
        }
    }
}
