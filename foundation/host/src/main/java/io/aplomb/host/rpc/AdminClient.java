package io.aplomb.host.rpc;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.util.Optional;
import jdk.net.ExtendedSocketOptions;

/** Client for the admin socket. */
public final class AdminClient {
    private AdminClient() {}

    /** Thrown when no process is listening on the socket. */
    public static final class NotListeningException extends IOException {
        private static final long serialVersionUID = 1;

        NotListeningException(Path path, Throwable cause) {
            super(path + ": " + cause.getMessage(), cause);
        }
    }

    /**
     * Runs a command line in the daemon, relaying its output and its requests for files and input.
     *
     * @return the exit code
     * @throws NotListeningException if no daemon is running
     * @throws IOException if the connection is lost
     */
    public static int execute(Path socket, Caller caller) throws IOException {
        Frame last = converse(socket, Frame.request(caller.request()), caller);
        if (last.kind() != Frame.Kind.EXIT) {
            throw unexpected(last);
        }
        return Integer.parseInt(last.text());
    }

    /** Sends a command line or a call, serves the daemon's requests, and returns its last frame. */
    static Frame converse(Path socket, Frame first, Caller caller) throws IOException {
        try (SocketChannel channel = connect(socket)) {
            // The two directions of one channel must not share a lock.
            OutputStream out = Channels.newOutputStream(channel);
            InputStream in = new BufferedInputStream(Channels.newInputStream(channel));
            first.write(out);
            for (Frame frame = Frame.read(in); frame != null; frame = Frame.read(in)) {
                if (frame.kind() == Frame.Kind.EXIT || frame.endsCall()) {
                    return frame;
                }
                handleFrame(frame, caller, in, out);
            }
            throw new IOException("the daemon closed the connection before replying");
        }
    }

    /**
     * Connects to a server of root, of this user, or of the owner of the socket's directory. The
     * caller chose that directory, and so trusts its owner.
     */
    static SocketChannel connect(Path socket) throws IOException {
        SocketChannel channel = open(socket);
        try {
            UserPrincipal peer = channel.getOption(ExtendedSocketOptions.SO_PEERCRED).user();
            UserPrincipalLookupService users =
                    socket.getFileSystem().getUserPrincipalLookupService();
            if (peer.equals(Files.getOwner(socket.toAbsolutePath().resolveSibling(".")))
                    || peer.equals(users.lookupPrincipalByName("0"))
                    || peer.getName().equals(System.getProperty("user.name"))) {
                return channel;
            }
            throw new IOException(
                    socket + ": the process that listens there belongs to " + peer.getName());
        } catch (IOException refused) {
            channel.close();
            throw refused;
        }
    }

    private static SocketChannel open(Path socket) throws IOException {
        SocketChannel channel = SocketChannel.open(java.net.StandardProtocolFamily.UNIX);
        try {
            channel.connect(UnixDomainSocketAddress.of(socket));
            return channel;
        } catch (ConnectException notListening) {
            channel.close();
            throw new NotListeningException(socket, notListening);
        } catch (IOException refused) {
            channel.close();
            throw Files.exists(socket)
                    ? new IOException(socket + ": " + refused.getMessage(), refused)
                    : new NotListeningException(socket, refused);
        }
    }

    private static void handleFrame(Frame frame, Caller caller, InputStream in, OutputStream out)
            throws IOException {
        switch (frame.kind()) {
            case OUT -> {
                caller.out().writeBytes(frame.content());
                caller.out().flush();
            }
            case ERR -> {
                caller.err().writeBytes(frame.content());
                caller.err().flush();
            }
            case REQUEST -> Frame.request(caller.request()).write(out);
            case READ -> reply(out, () -> caller.readFile(frame.text()));
            case WRITE -> {
                Frame content = Frame.read(in);
                if (content == null || content.kind() != Frame.Kind.CONTENT) {
                    throw new IOException("the daemon sent a write request without content");
                }
                reply(
                        out,
                        () -> {
                            caller.writeFile(frame.text(), content.content());
                            return new byte[0];
                        });
            }
            case ASK -> {
                String prompt = frame.text();
                reply(
                        out,
                        () ->
                                encode(
                                        caller.ask(prompt.substring(1), prompt.startsWith("s"))
                                                .map(line -> "=" + line)));
            }
            case KEY ->
                    reply(
                            out,
                            () ->
                                    encode(
                                            caller.key(Long.parseLong(frame.text()))
                                                    .map(String::valueOf)));
            case EXIT, CONTENT, FAILED, CALL, RESULT, DESCRIPTORS -> throw unexpected(frame);
        }
    }

    private static IOException unexpected(Frame frame) {
        return new IOException("unexpected message from the daemon: " + frame.kind());
    }

    private static byte[] encode(Optional<String> text) {
        return text.orElse("").getBytes(StandardCharsets.UTF_8);
    }

    private interface ReplySupplier {
        byte[] get() throws IOException;
    }

    private static void reply(OutputStream out, ReplySupplier supplier) throws IOException {
        byte[] content;
        try {
            content = supplier.get();
        } catch (IOException failed) {
            Frame.of(Frame.Kind.FAILED, String.valueOf(failed.getMessage())).write(out);
            return;
        }
        new Frame(Frame.Kind.CONTENT, content).write(out);
    }
}
