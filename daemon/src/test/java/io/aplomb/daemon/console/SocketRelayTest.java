package io.aplomb.daemon.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Random;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class SocketRelayTest {
    private static final InetAddress HOST = InetAddress.getLoopbackAddress();

    @Test
    void connections_keepTheirBytesApart_andEndWithTheTunnel() throws Exception {
        try (ServerSocket link = listen();
                ServerSocket local = listen();
                ServerSocket console = listen();
                Socket near = connect(link);
                Socket far = link.accept()) {
            SocketRelay client = new SocketRelay(near.getInputStream(), near.getOutputStream());
            SocketRelay server = new SocketRelay(far.getInputStream(), far.getOutputStream());
            inBackground(() -> client.forward(local));
            inBackground(() -> server.serve(new InetSocketAddress(HOST, console.getLocalPort())));
            byte[] page = new byte[300_000];
            new Random(1).nextBytes(page);

            try (Socket stream = connect(local);
                    Socket streamed = console.accept();
                    Socket request = connect(local)) {
                Socket answering = console.accept();
                stream.getOutputStream().write(7);
                inBackground(() -> {
                    try (answering) {
                        answering.getOutputStream().write(page);
                    }
                });

                assertThat(request.getInputStream().readAllBytes()).isEqualTo(page);
                assertThat(streamed.getInputStream().read()).isEqualTo(7);
                far.shutdownOutput();
                assertThat(stream.getInputStream().read()).isEqualTo(-1);
            }
        }
    }

    private interface Task {
        void run() throws IOException;
    }

    private static void inBackground(Task task) {
        Thread.startVirtualThread(
                new FutureTask<>(() -> {
                    task.run();
                    return true;
                }));
    }

    private static ServerSocket listen() throws IOException {
        return new ServerSocket(0, 0, HOST);
    }

    private static Socket connect(ServerSocket listener) throws IOException {
        return new Socket(HOST, listener.getLocalPort());
    }
}
