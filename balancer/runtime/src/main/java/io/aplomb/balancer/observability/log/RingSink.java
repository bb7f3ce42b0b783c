package io.aplomb.balancer.observability.log;

import java.io.IOException;
import java.util.Arrays;

/** Log sink for {@code log ring@NAME}. */
final class RingSink implements LogSink {

    private final Rings rings;
    private final String name;

    RingSink(Rings rings, String name) {
        this.rings = rings;
        this.name = name;
    }

    @Override
    public void send(byte[] line) throws IOException {
        RingBuffer ring = rings.buffer(name);
        if (ring == null) {
            throw new IOException("the ring '" + name + "' is gone");
        }
        ring.append(Arrays.copyOf(line, line.length - 1));
    }

    @Override
    public void close() {
        // The ring exists for as long as the configuration defines it.
    }
}
