package io.aplomb.vip.virtualserver;

import io.aplomb.base.Bytes;
import io.aplomb.linux.RawSocket;
import io.aplomb.vip.model.Checker;
import io.aplomb.vip.virtualserver.RealServerCheck.Result;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/**
 * {@code UDP_CHECK}: succeeds if a datagram causes no ICMP error and, if required, is answered as
 * expected.
 */
record UdpCheck(Checker.Udp config) implements RealServerCheck {
    private static final int RANDOM_PAYLOAD_BYTES = 32;

    @Override
    public Result run() throws IOException, InterruptedException {
        Optional<byte[]> reply =
                DatagramExchange.run(
                        config.target(), RawSocket.SOCK_DGRAM, 0, payload(), _ -> true);
        Checker.ExpectedReply expected = config.reply();
        if (expected == null) {
            return Result.passed(reply.isPresent() ? "answered" : "no ICMP error");
        }
        if (reply.isEmpty()) {
            return Result.failed("no reply");
        }
        return expected.matches(reply.get())
                ? Result.passed("answered")
                : Result.failed("unexpected reply of " + reply.get().length + " bytes");
    }

    private byte[] payload() {
        Bytes configured = config.payload();
        if (configured != null) {
            return configured.toArray();
        }
        byte[] random = new byte[RANDOM_PAYLOAD_BYTES];
        ThreadLocalRandom.current().nextBytes(random);
        return random;
    }
}
