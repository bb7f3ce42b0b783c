package io.aplomb.balancer.protocol.fastcgi;

import io.aplomb.testkit.Wire;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Test FastCGI application that echoes each request body and supports multiplexed connections. */
public final class EchoApplication {
    private EchoApplication() {}

    /** Serves one connection until it closes. */
    public static void serve(Wire wire) {
        Map<Integer, List<String>> bodies = new HashMap<>();
        for (String header = wire.read(FastCgiRecords.HEADER_BYTES);
                header.length() == FastCgiRecords.HEADER_BYTES;
                header = wire.read(FastCgiRecords.HEADER_BYTES)) {
            int type = header.charAt(1);
            int id = header.charAt(2) << 8 | header.charAt(3);
            String content = wire.read(header.charAt(4) << 8 | header.charAt(5));
            if (type == FastCgiRecords.BEGIN_REQUEST) {
                bodies.put(id, new ArrayList<>(List.of("content-type: text/plain\r\n\r\n")));
            } else if (type == FastCgiRecords.STDIN && !content.isEmpty()) {
                bodies.computeIfAbsent(id, _ -> new ArrayList<>()).add(content);
            } else if ((type == FastCgiRecords.STDIN || type == FastCgiRecords.ABORT_REQUEST)
                    && bodies.containsKey(id)) {
                bodies.remove(id).forEach(part -> send(wire, FastCgiRecords.STDOUT, id, part));
                send(wire, FastCgiRecords.END_REQUEST, id, "\0".repeat(8));
            }
        }
    }

    private static void send(Wire wire, int type, int id, String content) {
        ByteBuf header = Unpooled.wrappedBuffer(new byte[FastCgiRecords.HEADER_BYTES]).clear();
        FastCgiRecords.header(header, type, id, content.length());
        wire.send(header.array()).send(content);
    }
}
