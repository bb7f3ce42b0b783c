package io.aplomb.vip.virtualserver;

import io.aplomb.base.net.IpAddress;
import io.aplomb.vip.model.Checker;
import io.aplomb.vip.model.Checker.Target;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ThreadLocalRandom;

/**
 * {@code DNS_CHECK}: succeeds if a UDP query is answered without an error (RFC 1035 section 4.1).
 */
record DnsCheck(Checker.Dns config) implements RealServerCheck {

    private static final int HEADER_BYTES = 12;
    private static final int MAX_RESPONSE_BYTES = 4096;
    private static final int RECURSION_DESIRED = 0x0100;
    private static final int RESPONSE = 0x8000;
    private static final int CODE_MASK = 0x000f;
    private static final int CLASS_INTERNET = 1;
    private static final int MAX_LABEL_BYTES = 63;

    @Override
    public Result run() throws IOException {
        int id = ThreadLocalRandom.current().nextInt(1 << 16);
        byte[] query = query(id);
        Target target = config.target();
        try (DatagramSocket socket = socket(target)) {
            socket.connect(
                    new InetSocketAddress(
                            CheckConnections.address(target.address()), target.port()));
            socket.setSoTimeout(CheckConnections.timeoutMs(target));
            socket.send(new DatagramPacket(query, query.length));
            DatagramPacket response =
                    new DatagramPacket(new byte[MAX_RESPONSE_BYTES], MAX_RESPONSE_BYTES);
            socket.receive(response);
            return evaluate(id, ByteBuffer.wrap(response.getData(), 0, response.getLength()));
        }
    }

    private static DatagramSocket socket(Target target) throws IOException {
        IpAddress from = target.bindAddress();
        return from == null && target.bindPort() == 0
                ? new DatagramSocket()
                : new DatagramSocket(
                        new InetSocketAddress(CheckConnections.address(from), target.bindPort()));
    }

    static Result evaluate(int id, ByteBuffer response) {
        if (response.remaining() < HEADER_BYTES) {
            return Result.failed("truncated response of " + response.remaining() + " bytes");
        }
        if (Short.toUnsignedInt(response.getShort(0)) != id) {
            return Result.failed("response ID does not match the query");
        }
        int flags = Short.toUnsignedInt(response.getShort(2));
        if ((flags & RESPONSE) == 0) {
            return Result.failed("received a query instead of a response");
        }
        int code = flags & CODE_MASK;
        return code == 0 ? Result.passed("answered") : Result.failed("answered with error " + code);
    }

    private byte[] query(int id) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        shorts(out, id, RECURSION_DESIRED, 1, 0, 0, 0);
        for (String label : config.name().split("\\.")) {
            byte[] bytes = label.getBytes(StandardCharsets.UTF_8);
            if (bytes.length > MAX_LABEL_BYTES) {
                throw new IOException("label longer than 63 bytes: " + label);
            }
            if (bytes.length > 0) {
                out.write(bytes.length);
                out.writeBytes(bytes);
            }
        }
        out.write(0);
        shorts(out, config.type().number(), CLASS_INTERNET);
        return out.toByteArray();
    }

    private static void shorts(ByteArrayOutputStream out, int... numbers) {
        for (int number : numbers) {
            out.write(number >>> 8);
            out.write(number);
        }
    }
}
