package io.aplomb.monitoring.probe;

import io.aplomb.monitoring.probe.ParallelHostCheck.UnexpectedResponseException;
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
record DnsProbeQuery(String name, int type) {

    static final int PORT = 53;

    /** Query type A. */
    static final int ADDRESS = 1;

    /** Query type SOA, which returns a zone's serial number. */
    static final int ZONE = 6;

    private static final int HEADER = 12;
    private static final int MAX_RESPONSE_BYTES = 4096;
    private static final int MAX_LABEL_BYTES = 63;
    private static final int ANSWERS_AT = 6;
    private static final int AUTHORITATIVE = 0x04;
    private static final int CODES = 0x0f;

    /** Bytes after the name in a question: type and class. */
    private static final int QUESTION_REST = 4;

    /** Bytes after the name in an answer: type, class, TTL and length. */
    private static final int ANSWER_REST = 10;

    /** Minimum first byte of a compression pointer. */
    private static final int POINTER = 0xc0;

    private static final String[] ERRORS = {"", "format error", "server failure", "no such name"};

    /** Parsed response. @param serial the zone's serial number, or 0 for other query types */
    record Reply(boolean authoritative, long serial) {}

    Reply send(InetSocketAddress server, int timeoutMs) throws IOException {
        int id = ThreadLocalRandom.current().nextInt(1 << 16);
        byte[] query = query(id);
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(server);
            socket.setSoTimeout(timeoutMs);
            socket.send(new DatagramPacket(query, query.length));
            DatagramPacket response =
                    new DatagramPacket(new byte[MAX_RESPONSE_BYTES], MAX_RESPONSE_BYTES);
            socket.receive(response);
            return parseResponse(id, ByteBuffer.wrap(response.getData(), 0, response.getLength()));
        } catch (BufferUnderflowException e) {
            throw new UnexpectedResponseException("truncated response");
        }
    }

    private Reply parseResponse(int id, ByteBuffer response) throws IOException {
        if (response.remaining() < HEADER || Short.toUnsignedInt(response.getShort(0)) != id) {
            throw new UnexpectedResponseException("response does not match the query");
        }
        int code = response.get(3) & CODES;
        if (code > 0) {
            String why = code < ERRORS.length ? ERRORS[code] : "error " + code;
            throw new UnexpectedResponseException("%s (%s)".formatted(why, name));
        }
        if (response.getShort(ANSWERS_AT) == 0) {
            throw new UnexpectedResponseException(
                    (type == ZONE ? "unknown zone %s" : "%s has no address").formatted(name));
        }
        boolean authoritative = (response.get(2) & AUTHORITATIVE) != 0;
        return new Reply(authoritative, type == ZONE ? serial(response) : 0);
    }

    /** Returns the SOA serial number, which follows two names (RFC 1035 section 3.3.13). */
    private static long serial(ByteBuffer response) {
        skip(response, HEADER);
        skipName(response);
        skip(response, QUESTION_REST);
        skipName(response);
        skip(response, ANSWER_REST);
        skipName(response);
        skipName(response);
        return Integer.toUnsignedLong(response.getInt());
    }

    private static void skip(ByteBuffer response, int bytes) {
        if (bytes > response.remaining()) {
            throw new BufferUnderflowException();
        }
        response.position(response.position() + bytes);
    }

    private static void skipName(ByteBuffer response) {
        int length = Byte.toUnsignedInt(response.get());
        while (length > 0 && length < POINTER) {
            skip(response, length);
            length = Byte.toUnsignedInt(response.get());
        }
        skip(response, length >= POINTER ? 1 : 0);
    }

    private byte[] query(int id) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        // Header: one question, recursion desired.
        out.writeBytes(new byte[] {(byte) (id >>> 8), (byte) id, 1, 0, 0, 1, 0, 0, 0, 0, 0, 0});
        for (String label : name.split("\\.")) {
            byte[] bytes = label.getBytes(StandardCharsets.UTF_8);
            if (bytes.length == 0 || bytes.length > MAX_LABEL_BYTES) {
                throw new IOException(name + " is not a valid name");
            }
            out.write(bytes.length);
            out.writeBytes(bytes);
        }
        // Root label, query type and class IN.
        out.writeBytes(new byte[] {0, 0, (byte) type, 0, 1});
        return out.toByteArray();
    }
}
