package io.aplomb.monitoring.probe;

import io.aplomb.monitoring.probe.EachHost.WrongAnswerException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ThreadLocalRandom;

/** DNS query over UDP (RFC 1035, section 4.1). @param type {@link #ADDRESS} or {@link #ZONE} */
record DnsQuestion(String name, int type) {

    static final int PORT = 53;

    /** Query type A. */
    static final int ADDRESS = 1;

    /** Query type SOA, which returns a zone's serial number. */
    static final int ZONE = 6;

    private static final int HEADER = 12;
    private static final int LARGEST_ANSWER = 4096;
    private static final int LARGEST_LABEL = 63;
    private static final int ANSWERS_AT = 6;
    private static final int AUTHORITATIVE = 0x04;
    private static final int CODES = 0x0f;

    /** Bytes after the name in a question: type and class. */
    private static final int QUESTION_REST = 4;

    /** Bytes after the name in an answer: type, class, TTL and length. */
    private static final int ANSWER_REST = 10;

    /** Minimum first byte of a compression pointer. */
    private static final int POINTER = 0xc0;

    private static final String[] ERRORS = {
        "", "format error", "server failure", "no such name"
    };

    /** Parsed response. @param serial the zone's serial number, or 0 for other query types */
    record Reply(boolean authoritative, long serial) {}

    Reply ask(InetSocketAddress server, int timeoutMs) throws IOException {
        int id = ThreadLocalRandom.current().nextInt(1 << 16);
        byte[] question = question(id);
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(server);
            socket.setSoTimeout(timeoutMs);
            socket.send(new DatagramPacket(question, question.length));
            DatagramPacket answer = new DatagramPacket(new byte[LARGEST_ANSWER], LARGEST_ANSWER);
            socket.receive(answer);
            return judged(id, ByteBuffer.wrap(answer.getData(), 0, answer.getLength()));
        } catch (BufferUnderflowException cut) {
            throw new WrongAnswerException("truncated response");
        }
    }

    private Reply judged(int id, ByteBuffer answer) throws IOException {
        if (answer.remaining() < HEADER || Short.toUnsignedInt(answer.getShort(0)) != id) {
            throw new WrongAnswerException("response does not match the query");
        }
        int code = answer.get(3) & CODES;
        if (code > 0) {
            String why = code < ERRORS.length ? ERRORS[code] : "error " + code;
            throw new WrongAnswerException("%s (%s)".formatted(why, name));
        }
        if (answer.getShort(ANSWERS_AT) == 0) {
            throw new WrongAnswerException(
                    (type == ZONE ? "unknown zone %s" : "%s has no address")
                            .formatted(name));
        }
        boolean authoritative = (answer.get(2) & AUTHORITATIVE) != 0;
        return new Reply(authoritative, type == ZONE ? serial(answer) : 0);
    }

    /** Returns the SOA serial number, which follows two names (RFC 1035 section 3.3.13). */
    private static long serial(ByteBuffer answer) {
        skip(answer, HEADER);
        skipName(answer);
        skip(answer, QUESTION_REST);
        skipName(answer);
        skip(answer, ANSWER_REST);
        skipName(answer);
        skipName(answer);
        return Integer.toUnsignedLong(answer.getInt());
    }

    private static void skip(ByteBuffer answer, int octets) {
        if (octets > answer.remaining()) {
            throw new BufferUnderflowException();
        }
        answer.position(answer.position() + octets);
    }

    private static void skipName(ByteBuffer answer) {
        int length = Byte.toUnsignedInt(answer.get());
        while (length > 0 && length < POINTER) {
            skip(answer, length);
            length = Byte.toUnsignedInt(answer.get());
        }
        skip(answer, length >= POINTER ? 1 : 0);
    }

    private byte[] question(int id) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        // Header: one question, recursion desired.
        out.writeBytes(new byte[] {(byte) (id >>> 8), (byte) id, 1, 0, 0, 1, 0, 0, 0, 0, 0, 0});
        for (String label : name.split("\\.")) {
            byte[] octets = label.getBytes(StandardCharsets.UTF_8);
            if (octets.length == 0 || octets.length > LARGEST_LABEL) {
                throw new IOException(name + " is not a valid name");
            }
            out.write(octets.length);
            out.writeBytes(octets);
        }
        // Root label, query type and class IN.
        out.writeBytes(new byte[] {0, 0, (byte) type, 0, 1});
        return out.toByteArray();
    }
}
