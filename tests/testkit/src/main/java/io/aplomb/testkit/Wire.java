package io.aplomb.testkit;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.OptionalInt;

/**
 * One end of a TCP connection that a test drives step by step, sending and expecting bytes. Strings
 * are ISO 8859-1. Reads time out after {@value #TIMEOUT_MS} ms, and any deviation from the script
 * throws {@link AssertionError}. Not thread-safe.
 */
public final class Wire implements Closeable {

    /** Generous even for a busy machine; only failures take this long. */
    static final int TIMEOUT_MS = 60_000;

    private static final int LINGER_RESET = 0;

    private final Socket socket;
    private final InputStream in;

    Wire(Socket socket) {
        this.socket = socket;
        try {
            socket.setSoTimeout(TIMEOUT_MS);
            socket.setTcpNoDelay(true);
            this.in = socket.getInputStream();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private Wire(Socket socket, InputStream in) {
        this.socket = socket;
        this.in = in;
    }

    /** Returns a connection that the peer has already reset. */
    static Wire ended(Socket socket) {
        return new Wire(socket, InputStream.nullInputStream());
    }

    public Socket socket() {
        return socket;
    }

    /** Sends a string unchanged. */
    public Wire send(String text) {
        return send(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    public Wire send(byte[] bytes) {
        try {
            socket.getOutputStream().write(bytes);
            return this;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Reads exactly the given text, or fails. */
    public Wire expect(String text) {
        String got = read(text.length());
        if (!got.equals(text)) {
            throw new AssertionError("expected " + quoted(text) + " but got " + quoted(got));
        }
        return this;
    }

    /** Reads the given number of bytes, or fewer at the end of the stream. */
    public String read(int count) {
        return new String(readBytes(count), StandardCharsets.ISO_8859_1);
    }

    /** Reads the given number of bytes, or fewer at the end of the stream. */
    public byte[] readBytes(int count) {
        try {
            return in.readNBytes(count);
        } catch (IOException failure) {
            throw new AssertionError("while reading " + count + " bytes", failure);
        }
    }

    /** Reads one byte; empty at the end of the stream. */
    private OptionalInt readOne() {
        try {
            int value = in.read();
            return value < 0 ? OptionalInt.empty() : OptionalInt.of(value);
        } catch (IOException failure) {
            throw new AssertionError("while reading", failure);
        }
    }

    /** Reads up to and including the text. Fails if the stream ends first. */
    public String readUntil(String end) {
        StringBuilder got = new StringBuilder();
        while (got.length() < end.length() || got.lastIndexOf(end) != got.length() - end.length()) {
            OptionalInt value = readOne();
            if (value.isEmpty()) {
                throw new AssertionError("the stream ended after " + quoted(got.toString()));
            }
            got.append((char) value.getAsInt());
        }
        return got.toString();
    }

    /** Reads a message head, including the empty line. */
    public String readHead() {
        return readUntil("\r\n\r\n");
    }

    /** Reads an HTTP message. It has a body only if it has a Content-Length or is chunked. */
    public String readMessage() {
        String head = readHead();
        String lower = head.toLowerCase(Locale.ROOT);
        int at = lower.indexOf("\r\ncontent-length:");
        if (at >= 0) {
            int end = lower.indexOf("\r\n", at + 2);
            String value = lower.substring(at + "\r\ncontent-length:".length(), end);
            return head + read(Integer.parseInt(value.strip()));
        }
        if (lower.contains("\r\ntransfer-encoding: chunked")) {
            return head + readChunks();
        }
        return head;
    }

    private String readChunks() {
        StringBuilder body = new StringBuilder();
        while (true) {
            String line = readUntil("\r\n");
            body.append(line);
            int size = Integer.parseInt(line.split("[;\r]", 2)[0].strip(), 16);
            if (size == 0) {
                return body.append(readTrailers()).toString();
            }
            body.append(read(size + 2));
        }
    }

    private String readTrailers() {
        StringBuilder trailers = new StringBuilder();
        String line;
        do {
            line = readUntil("\r\n");
            trailers.append(line);
        } while (!line.equals("\r\n"));
        return trailers.toString();
    }

    /** Reads to the end of the stream. */
    public String readToEnd() {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        try {
            in.transferTo(all);
        } catch (SocketException reset) {
            // A reset also counts as the end of the stream.
            return all.toString(StandardCharsets.ISO_8859_1);
        } catch (IOException failure) {
            throw new AssertionError(
                    "no end after " + quoted(all.toString(StandardCharsets.ISO_8859_1)), failure);
        }
        return all.toString(StandardCharsets.ISO_8859_1);
    }

    /** Asserts that the peer closes or resets the connection without sending more data. */
    public void expectEnd() {
        String rest = readToEnd();
        if (!rest.isEmpty()) {
            throw new AssertionError("expected the end but got " + quoted(rest));
        }
    }

    /** Shuts down the output. */
    public Wire finishSending() {
        try {
            socket.shutdownOutput();
            return this;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Asserts that the peer resets the connection without sending more data. */
    public void expectReset() {
        assertThatThrownBy(() -> socket.getInputStream().read())
                .isInstanceOf(SocketException.class);
    }

    /** Closes the connection with a reset. */
    public void reset() {
        try {
            socket.setSoLinger(true, LINGER_RESET);
            socket.close();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static String quoted(String text) {
        return '"' + text.replace("\r", "\\r").replace("\n", "\\n") + '"';
    }
}
