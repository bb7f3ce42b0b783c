package io.aplomb.monitoring.probe;

import io.aplomb.monitoring.probe.EachHost.WrongAnswerException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/** Socket operations for probes, all bounded by timeouts. */
final class Lines {

    private static final int LONGEST_LINE = 4096;

    private Lines() {}

    /** Connects. The timeout also applies to each later read. */
    static Socket connect(String host, int port, int timeoutMs) throws IOException {
        Socket socket = new Socket();
        try {
            socket.connect(new InetSocketAddress(host, port), timeoutMs);
            socket.setSoTimeout(timeoutMs);
            return socket;
        } catch (IOException | RuntimeException refused) {
            socket.close();
            throw refused;
        }
    }

    /** Reads a line, without its terminator. */
    static String line(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        int next = in.read();
        while (next != '\n') {
            if (next < 0) {
                throw new WrongAnswerException("connection closed");
            }
            if (line.length() == LONGEST_LINE) {
                throw new WrongAnswerException("line too long");
            }
            line.append((char) next);
            next = in.read();
        }
        return line.toString().stripTrailing();
    }

    static byte[] octets(InputStream in, int count) throws IOException {
        byte[] octets = in.readNBytes(count);
        if (octets.length < count) {
            throw new WrongAnswerException("connection closed");
        }
        return octets;
    }

    static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
