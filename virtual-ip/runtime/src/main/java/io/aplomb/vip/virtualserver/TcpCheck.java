package io.aplomb.vip.virtualserver;

import io.aplomb.vip.model.Checker;
import java.io.IOException;
import java.net.Socket;

/** {@code TCP_CHECK}: succeeds if a connection can be established. */
record TcpCheck(Checker.Tcp config) implements RealServerCheck {

    @Override
    public Result run() throws IOException {
        try (Socket socket = RealServerCheck.endpoint(config.target()).connect()) {
            // Close with a reset, so that no connection state lingers on the server.
            socket.setSoLinger(true, 0);
            return Result.passed("connected");
        }
    }
}
