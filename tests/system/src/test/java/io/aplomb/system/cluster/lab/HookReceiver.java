package io.aplomb.system.cluster.lab;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.channels.ServerSocketChannel;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;

/** Receiver of the webhooks posted to the lab's client machine, one request per connection. */
public final class HookReceiver implements AutoCloseable {
    private static final String LENGTH = "content-length:";

    private final ServerSocketChannel listener;
    private final List<String> bodies = new CopyOnWriteArrayList<>();

    HookReceiver(ServerSocketChannel listener) {
        this.listener = listener;
        Thread.ofPlatform().daemon().name("webhooks").start(this::run);
    }

    /** Returns all bodies so far, in order of arrival. */
    public List<String> bodies() {
        return List.copyOf(bodies);
    }

    private void run() {
        while (listener.isOpen()) {
            try (Socket client = listener.accept().socket()) {
                serve(client);
            } catch (IOException closed) {
                // The lab was closed, or a machine died in the middle of a request.
            }
        }
    }

    private void serve(Socket client) throws IOException {
        InputStream in = client.getInputStream();
        int length = 0;
        for (String line = line(in); !line.isEmpty(); line = line(in)) {
            if (line.toLowerCase(Locale.ROOT).startsWith(LENGTH)) {
                length = Integer.parseInt(line.substring(LENGTH.length()).strip());
            }
        }
        byte[] body = in.readNBytes(length);
        if (body.length == length && length > 0) {
            bodies.add(new String(body, UTF_8));
            client.getOutputStream()
                    .write("HTTP/1.1 204 Taken\r\nConnection: close\r\n\r\n".getBytes(US_ASCII));
        }
    }

    private static String line(InputStream in) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int nextByte = in.read(); nextByte >= 0 && nextByte != '\n'; nextByte = in.read()) {
            line.write(nextByte);
        }
        return line.toString(US_ASCII).strip();
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
