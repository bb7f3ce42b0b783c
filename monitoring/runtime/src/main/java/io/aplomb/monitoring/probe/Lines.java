package io.aplomb.monitoring.probe;

import io.aplomb.monitoring.probe.EachHost.WrongAnswerException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/** Connections of probes, and what comes from them. Every wait is bounded. */
final class Lines {

    private static final int LONGEST_LINE = 4096;

    private Lines() {}

    /** Connects; the time holds for each later wait, too. */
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

    /** The next line, without its end. */
    static String line(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        int next = in.read();
        while (next != '\n') {
            if (next < 0) {
                throw new WrongAnswerException("the connection ended");
            }
            if (line.length() == LONGEST_LINE) {
                throw new WrongAnswerException("a line without an end");
            }
            line.append((char) next);
            next = in.read();
        }
        return line.toString().stripTrailing();
    }

    static byte[] octets(InputStream in, int count) throws IOException {
        byte[] octets = in.readNBytes(count);
        if (octets.length < count) {
            throw new WrongAnswerException("the connection ended");
        }
        return octets;
    }

    static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
