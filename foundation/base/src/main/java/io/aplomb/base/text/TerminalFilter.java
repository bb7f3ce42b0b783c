package io.aplomb.base.text;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * A stream of UTF-8 that neutralizes the control characters and the escape sequences (ECMA-48) with
 * which an application or a client could command a terminal. Such a character becomes a question
 * mark, and the rest of its sequence stays as plain text. Colors and window titles that are not
 * allowed are left out, as are the other control sequences in the mode for screens. The beginning
 * of a sequence is held back until the sequence is complete. Not thread-safe.
 */
public final class TerminalFilter extends OutputStream {
    /** What passes in addition to text. */
    public enum Mode {
        /** Tabs and the ends of lines, so nothing that has been written can be hidden. */
        TEXT("\r\n"),

        /**
         * Also what an interactive program needs: colors, moving the cursor and asking for its
         * position, erasing, scrolling, and the modes of the screen and the keys. Nothing passes
         * that makes a terminal type other replies, or use the clipboard or files.
         */
        SCREEN(
                "[\\a\\x08\r]|\\e([78=>DEM]|\\([B0]|\\[(6n|[0-9;:]*[@A-MPSTXZ`abdfmrsu]|4[hl]"
                        + "|\\?((1|7|12|25|47|1047|1049|2004);?)+[hl]))");

        private final Pattern allowed;

        Mode(String allowed) {
            this.allowed = Pattern.compile(allowed);
        }
    }

    /** The first byte of U+0080 to U+00BF, of which those below U+00A0 are control characters. */
    private static final int C1_PREFIX = 0xC2;

    private static final int FIRST_AFTER_C1 = 0xA0;
    private static final int DELETE = 0x7F;

    /** Longer than any sequence that is allowed, and than a usual window title. */
    private static final int MAX_SEQUENCE_BYTES = 256;

    /** Compiled only when a control character appears, which most commands never print. */
    private static final class Sequences {
        static final Pattern INCOMPLETE =
                Pattern.compile("\r|\\xC2|\\e(\\(|\\[[0-?]*|][^\\a\\e\n]*\\e?)?");
        static final Pattern OMITTED =
                Pattern.compile("\\e(\\[[0-9;:]*m|][012];[^\\a\\e]*(\\a|\\e\\\\))");

        /** The shifts and the other control sequences that terminfo gives to ordinary programs. */
        static final Pattern OMITTED_ON_SCREEN = Pattern.compile("[\\x0E\\x0F]|\\e\\[[0-?]*[@-~]");

        private Sequences() {}
    }

    private final OutputStream out;
    private final Mode mode;

    /** The bytes of an incomplete sequence, one in each character. */
    private final StringBuilder pending = new StringBuilder();

    /** Creates a filter that makes at most one write to a stream for each write to itself. */
    public TerminalFilter(OutputStream out, Mode mode) {
        this.out = out;
        this.mode = mode;
    }

    /** Returns a text as it passes in the mode {@link Mode#TEXT}. */
    public static String text(String text) {
        ByteArrayOutputStream passed = new ByteArrayOutputStream();
        try (TerminalFilter filter = new TerminalFilter(passed, Mode.TEXT)) {
            filter.write(text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return passed.toString(StandardCharsets.UTF_8);
    }

    @Override
    public void write(int next) throws IOException {
        write(new byte[] {(byte) next}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
        ByteArrayOutputStream passed = new ByteArrayOutputStream(length);
        for (int i = from; i < from + length; i++) {
            accept(Byte.toUnsignedInt(bytes[i]), passed);
        }
        passed.writeTo(out);
    }

    private void accept(int next, ByteArrayOutputStream passed) {
        if (pending.isEmpty() && isPlain(next)) {
            passed.write(next);
            return;
        }
        pending.append((char) next);
        if (mode.allowed.matcher(pending).matches() || isLatinCharacter()) {
            pending.chars().forEach(passed::write);
            pending.setLength(0);
        } else if (Sequences.OMITTED.matcher(pending).matches()
                || (mode == Mode.SCREEN
                        && Sequences.OMITTED_ON_SCREEN.matcher(pending).matches())) {
            pending.setLength(0);
        } else if (pending.length() == MAX_SEQUENCE_BYTES
                || !Sequences.INCOMPLETE.matcher(pending).matches()) {
            neutralize(passed);
        }
    }

    private static boolean isPlain(int next) {
        return next < ' ' ? next == '\n' || next == '\t' : next != DELETE && next != C1_PREFIX;
    }

    private boolean isLatinCharacter() {
        return isAfterC1Prefix() && pending.charAt(1) >= FIRST_AFTER_C1;
    }

    /** Returns whether a complete character from U+0080 to U+00BF is pending. */
    private boolean isAfterC1Prefix() {
        return pending.length() == 2
                && pending.charAt(0) == C1_PREFIX
                && pending.charAt(1) > DELETE
                && pending.charAt(1) < 0xC0;
    }

    /** Replaces the first pending character, and examines the others again. */
    private void neutralize(ByteArrayOutputStream passed) {
        passed.write(pending.charAt(0) == '\r' ? ' ' : '?');
        String rest = pending.substring(isAfterC1Prefix() ? 2 : 1);
        pending.setLength(0);
        rest.chars().forEach(next -> accept(next, passed));
    }

    @Override
    public void flush() throws IOException {
        out.flush();
    }

    /** Writes an incomplete sequence as plain text, and flushes the stream without closing it. */
    @Override
    public void close() throws IOException {
        ByteArrayOutputStream passed = new ByteArrayOutputStream();
        while (!pending.isEmpty()) {
            neutralize(passed);
        }
        passed.writeTo(out);
        out.flush();
    }
}
