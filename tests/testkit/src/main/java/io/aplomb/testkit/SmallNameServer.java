package io.aplomb.testkit;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Minimal name server on 127.0.0.1 (RFC 1035) whose zone a test can change at any time. */
public final class SmallNameServer implements AutoCloseable {

    private static final int HEADER = 12;
    private static final int AUTHORITATIVE_ANSWER = 0x8400;
    private static final int NXDOMAIN = 3;
    private static final int TYPE_A = 1;
    private static final int TYPE_SRV = 33;
    private static final int NAME_OF_QUESTION = 0xC000 | HEADER;

    private record Entry(int type, byte[] data) {}

    private final DatagramSocket socket;
    private final Map<String, List<Entry>> zone = new ConcurrentHashMap<>();

    private volatile boolean additional;

    private SmallNameServer(DatagramSocket socket) {
        this.socket = socket;
    }

    /** Starts a server that runs until it is closed. */
    public static SmallNameServer start() throws IOException {
        return on(new DatagramSocket(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)));
    }

    /** Starts a server on a bound socket, which it closes. */
    public static SmallNameServer on(DatagramSocket socket) {
        SmallNameServer server = new SmallNameServer(socket);
        Thread.ofVirtual().start(server::serve);
        return server;
    }

    public int port() {
        return socket.getLocalPort();
    }

    /** Sets the IPv4 addresses of a name. Without addresses, the name does not exist. */
    public void host(String name, String... addresses) throws IOException {
        List<Entry> entries = new java.util.ArrayList<>();
        for (String each : addresses) {
            entries.add(new Entry(TYPE_A, InetAddress.getByName(each).getAddress()));
        }
        zone.put(name, entries);
    }

    /** Sets the SRV record of a name. */
    public void service(String name, String host, int port, int weight) throws IOException {
        ByteArrayOutputStream data = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(data);
        out.writeShort(1);
        out.writeShort(weight);
        out.writeShort(port);
        for (String label : host.split("\\.")) {
            out.writeByte(label.length());
            out.write(label.getBytes(StandardCharsets.US_ASCII));
        }
        out.writeByte(0);
        zone.put(name, List.of(new Entry(TYPE_SRV, data.toByteArray())));
    }

    /** Makes SRV responses include the address 127.0.0.8 for their target. */
    public void sendAdditionalRecords() {
        additional = true;
    }

    /** Answers one query over TCP. */
    public void answerOn(Wire wire) {
        try (wire) {
            byte[] answer = answer(wire.readBytes(ByteBuffer.wrap(wire.readBytes(2)).getChar()));
            wire.send(new byte[] {(byte) (answer.length >> 8), (byte) answer.length}).send(answer);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    private void serve() {
        DatagramPacket question = new DatagramPacket(new byte[512], 512);
        try {
            while (true) {
                socket.receive(question);
                byte[] answer = answer(question.getData());
                socket.send(new DatagramPacket(answer, answer.length, question.getSocketAddress()));
            }
        } catch (IOException closed) {
            // The test has finished.
        }
    }

    private byte[] answer(byte[] question) throws IOException {
        StringBuilder name = new StringBuilder();
        int at = HEADER;
        while (question[at] != 0) {
            name.append(name.isEmpty() ? "" : ".")
                    .append(new String(question, at + 1, question[at], StandardCharsets.US_ASCII));
            at += question[at] + 1;
        }
        int type = question[at + 2];
        int end = at + 5;
        List<Entry> known = zone.getOrDefault(name.toString(), List.of());
        List<Entry> found = known.stream().filter(entry -> entry.type() == type).toList();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        out.write(question, 0, 2);
        out.writeShort(AUTHORITATIVE_ANSWER | (known.isEmpty() ? NXDOMAIN : 0));
        out.writeShort(1);
        out.writeShort(found.size());
        List<Entry> targets = additional && type == TYPE_SRV ? found : List.of();
        out.writeInt(targets.size());
        out.write(question, HEADER, end - HEADER);
        for (Entry entry : found) {
            out.writeShort(NAME_OF_QUESTION);
            out.writeShort(entry.type());
            out.writeShort(1);
            out.writeInt(0);
            out.writeShort(entry.data().length);
            out.write(entry.data());
        }
        for (Entry service : targets) {
            out.write(service.data(), 6, service.data().length - 6);
            out.write(new byte[] {0, TYPE_A, 0, 1, 0, 0, 0, 0, 0, 4, 127, 0, 0, 8});
        }
        return bytes.toByteArray();
    }

    @Override
    public void close() {
        socket.close();
    }
}
