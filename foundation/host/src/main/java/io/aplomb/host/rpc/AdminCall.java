package io.aplomb.host.rpc;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Daemon side of one admin connection. It answers any number of calls. A command line, an
 * interactive call or a stream ends the connection.
 */
final class AdminCall {
    private static final Logger LOG = LoggerFactory.getLogger("aplomb.admin");

    private final SocketChannel channel;
    private final AdminHandler handler;
    private final Operations operations;
    private final OutputStream toCaller;

    /** Sentinel that marks the end of the stream in the reply queue. */
    private static final Frame DISCONNECTED =
            Frame.of(Frame.Kind.FAILED, "the client has disconnected");

    /**
     * Replies from the client. Requests are sent one at a time, so at most one reply is pending.
     */
    private final BlockingQueue<Frame> replies = new ArrayBlockingQueue<>(2);

    AdminCall(SocketChannel channel, AdminHandler handler, Operations operations) {
        this.operations = operations;
        this.channel = channel;
        this.handler = handler;
        this.toCaller = new ChannelOutput(channel);
    }

    /** Output stream that blocks until the channel has accepted every byte. Thread-safe. */
    private static final class ChannelOutput extends OutputStream {
        private final SocketChannel channel;

        ChannelOutput(SocketChannel channel) {
            this.channel = channel;
        }

        @Override
        public void write(int b) throws IOException {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public synchronized void write(byte[] bytes, int from, int length) throws IOException {
            ByteBuffer buffer = ByteBuffer.wrap(bytes, from, length);
            while (buffer.hasRemaining()) {
                channel.write(buffer);
            }
        }
    }

    /** Serves the connection until the client closes it, or the server is no longer open. */
    void run(BooleanSupplier isOpen) throws IOException {
        InputStream in = new BufferedInputStream(Channels.newInputStream(channel));
        for (Frame frame = Frame.read(in);
                frame != null && isOpen.getAsBoolean();
                frame = Frame.read(in)) {
            if (frame.kind() != Frame.Kind.CALL) {
                runCommand(frame, in);
                return;
            }
            if (operations.isStream(frame)) {
                operations.serveStream(frame, in, toCaller);
                return;
            }
            if (operations.isInteractive(frame)) {
                runInteractive(frame, in);
                return;
            }
            operations.answer(frame, List.of()).frame().write(toCaller);
        }
    }

    private void runInteractive(Frame call, InputStream in) throws IOException {
        Frame.of(Frame.Kind.REQUEST, "").write(toCaller);
        Frame environment = Frame.read(in);
        if (environment == null) {
            return;
        }
        Caller caller = new RemoteCaller(environment.request());
        AtomicReference<@Nullable Thread> toInterrupt = watchClient(in);
        Frame answer;
        try {
            answer = operations.answerInteractive(call, caller);
        } finally {
            toInterrupt.set(null);
        }
        answer.write(toCaller);
    }

    /** Interrupts this thread when the client disconnects, until the result is set to null. */
    private AtomicReference<@Nullable Thread> watchClient(InputStream in) {
        AtomicReference<@Nullable Thread> toInterrupt =
                new AtomicReference<>(Thread.currentThread());
        Thread.ofVirtual().name("admin-answers").start(() -> readReplies(in, toInterrupt));
        return toInterrupt;
    }

    private void runCommand(Frame first, InputStream in) throws IOException {
        AdminRequest request;
        try {
            request = first.request();
        } catch (IOException refused) {
            Frame.of(Frame.Kind.ERR, "Error: " + refused.getMessage() + "\n").write(toCaller);
            Frame.of(Frame.Kind.EXIT, "1").write(toCaller);
            return;
        }
        AtomicReference<@Nullable Thread> toInterrupt = watchClient(in);
        RemoteCaller caller = new RemoteCaller(request);
        int code;
        try {
            code = handler.execute(caller);
        } catch (InterruptedException gone) {
            return;
        } catch (RuntimeException bug) {
            LOG.error("{}", String.join(" ", request.arguments()), bug);
            caller.err().println("Error: " + bug + ", this is a bug; the daemon's log has more");
            code = 1;
        } finally {
            toInterrupt.set(null);
        }
        Frame.of(Frame.Kind.EXIT, Integer.toString(code)).write(toCaller);
    }

    private void readReplies(InputStream in, AtomicReference<@Nullable Thread> worker) {
        try {
            for (Frame frame = Frame.read(in); frame != null; frame = Frame.read(in)) {
                replies.put(frame);
            }
        } catch (IOException gone) {
            LOG.debug("a client has disconnected: {}", gone.getMessage());
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
        replies.offer(DISCONNECTED);
        Thread waiting = worker.get();
        if (waiting != null) {
            waiting.interrupt();
        }
    }

    private final class RemoteCaller implements Caller {
        private final AdminRequest request;
        private final PrintStream out = stream(Frame.Kind.OUT);
        private final PrintStream err = stream(Frame.Kind.ERR);

        RemoteCaller(AdminRequest request) {
            this.request = request;
        }

        private PrintStream stream(Frame.Kind kind) {
            OutputStream framed =
                    new OutputStream() {
                        @Override
                        public void write(int b) throws IOException {
                            write(new byte[] {(byte) b}, 0, 1);
                        }

                        @Override
                        public void write(byte[] bytes, int from, int length) throws IOException {
                            byte[] content = new byte[length];
                            System.arraycopy(bytes, from, content, 0, length);
                            new Frame(kind, content).write(toCaller);
                        }
                    };
            // Nothing is buffered, so that the client shows progress as it happens.
            return new PrintStream(framed, true, StandardCharsets.UTF_8);
        }

        @Override
        public AdminRequest request() {
            return request;
        }

        @Override
        public PrintStream out() {
            return out;
        }

        @Override
        public PrintStream err() {
            return err;
        }

        private Frame ask(Frame outgoing) throws IOException {
            outgoing.write(toCaller);
            try {
                Frame answer = replies.take();
                if (answer.kind() == Frame.Kind.FAILED) {
                    throw new IOException(answer.text());
                }
                return answer;
            } catch (InterruptedException gone) {
                Thread.currentThread().interrupt();
                throw new IOException("the client has disconnected", gone);
            }
        }

        @Override
        public byte[] readFile(String path) throws IOException {
            return ask(Frame.of(Frame.Kind.READ, path)).content();
        }

        @Override
        public void writeFile(String path, byte[] content) throws IOException {
            Frame.of(Frame.Kind.WRITE, path).write(toCaller);
            ask(new Frame(Frame.Kind.CONTENT, content));
        }

        @Override
        public Optional<String> ask(String prompt, boolean secret) throws IOException {
            Frame answer = ask(Frame.of(Frame.Kind.ASK, (secret ? "s" : "p") + prompt));
            return answer.content().length == 0
                    ? Optional.empty()
                    : Optional.of(answer.text().substring(1));
        }

        @Override
        public Optional<Character> key(long waitMs) throws IOException {
            Frame answer = ask(Frame.of(Frame.Kind.KEY, Long.toString(waitMs)));
            return answer.content().length == 0
                    ? Optional.empty()
                    : Optional.of(answer.text().charAt(0));
        }
    }
}
