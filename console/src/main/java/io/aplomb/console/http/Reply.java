package io.aplomb.console.http;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;

/** An HTTP response. */
public sealed interface Reply {

    /** Returns the status code. */
    int status();

    /** Returns the header fields. */
    Map<String, String> fields();

    /** Returns a copy with one more header field. */
    Reply with(String name, String value);

    /** A response with a complete body, which callers must not modify. */
    @SuppressWarnings("ArrayRecordComponent") // Responses are never compared.
    record Buffered(int status, Map<String, String> fields, byte[] body) implements Reply {
        public Buffered {
            fields = Map.copyOf(fields);
        }

        @Override
        public Reply with(String name, String value) {
            return new Buffered(status, added(fields, name, value), body);
        }
    }

    /** A streaming response that lasts until either side closes it. */
    record Stream(Map<String, String> fields, Source source) implements Reply {
        private static final int OK = 200;

        public Stream {
            fields = Map.copyOf(fields);
        }

        @Override
        public int status() {
            return OK;
        }

        @Override
        public Reply with(String name, String value) {
            return new Stream(added(fields, name, value), source);
        }
    }

    /** Writes a stream on the connection's thread and returns when it ends. */
    @FunctionalInterface
    interface Source {
        /**
         * Writes the stream.
         *
         * @throws IOException if the client has disconnected or is too slow
         */
        void writeTo(Sink sink) throws IOException, InterruptedException;
    }

    /** The destination of a stream. */
    @FunctionalInterface
    interface Sink {
        /** Writes and flushes the bytes, blocking if necessary. */
        void send(byte[] bytes) throws IOException;
    }

    private static Map<String, String> added(
            Map<String, String> fields, String name, String value) {
        Map<String, String> more = new LinkedHashMap<>(fields);
        more.put(name, value);
        return more;
    }
}
