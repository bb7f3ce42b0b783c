package io.aplomb.cache.varnishd;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.aplomb.cache.vcl.Strings;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The listener of {@code -T}, which speaks the protocol of varnish-cli(7). */
final class ManagementPort implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ManagementPort.class);
    private static final int OK = 200;
    private static final int CLOSING = 500;
    private static final int MAX_CONNECTIONS = 64;
    private static final int CHALLENGE_LETTERS = 32;

    /** Limits for a peer that has not authenticated. */
    private static final int MAX_AUTH_BYTES = 256;

    private static final int AUTH_TIMEOUT_MS = 10_000;

    /** Bounds a command, which may contain a whole program. */
    static final int MAX_COMMAND_BYTES = 16 << 20;

    private final ServerSocket listener = new ServerSocket();
    private final Semaphore slots = new Semaphore(MAX_CONNECTIONS);
    private final SecureRandom random = new SecureRandom();
    private final byte @Nullable [] secret;
    private final Commands commands;

    /**
     * @param secret null to accept every peer
     */
    ManagementPort(InetSocketAddress address, byte @Nullable [] secret, Commands commands)
            throws IOException {
        this.secret = secret;
        this.commands = commands;
        listener.setReuseAddress(true);
        listener.bind(address);
        Thread.ofVirtual().name("management").start(this::accept);
    }

    InetSocketAddress address() {
        return (InetSocketAddress) listener.getLocalSocketAddress();
    }

    private void accept() {
        try {
            while (true) {
                slots.acquireUninterruptibly();
                Socket socket = listener.accept();
                Thread.ofVirtual().start(() -> serve(socket));
            }
        } catch (IOException e) {
            if (!listener.isClosed()) {
                LOG.error("the management port no longer accepts connections", e);
            }
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            InputStream in = new BufferedInputStream(socket.getInputStream());
            OutputStream out = socket.getOutputStream();
            socket.setSoTimeout(AUTH_TIMEOUT_MS);
            if (secret == null || authenticate(in, out, secret)) {
                socket.setSoTimeout(0);
                reply(out, OK, Commands.BANNER);
                converse(in, out);
            }
        } catch (IOException | CommandException e) {
            LOG.debug("a management connection ended", e);
        } finally {
            slots.release();
        }
    }

    private boolean authenticate(InputStream in, OutputStream out, byte[] key)
            throws IOException, CommandException {
        String challenge =
                random.ints(CHALLENGE_LETTERS, 'a', 'z' + 1)
                                .mapToObj(Character::toString)
                                .collect(Collectors.joining())
                        + "\n";
        reply(out, CommandException.AUTHENTICATION, challenge + "\nAuthentication required.\n");
        List<String> words = CommandWords.read(in, MAX_AUTH_BYTES);
        String expected =
                HexFormat.of()
                        .formatHex(
                                Strings.sha256(
                                        challenge + new String(key, ISO_8859_1) + challenge));
        boolean valid =
                words != null
                        && words.size() == 2
                        && words.getFirst().equals("auth")
                        && MessageDigest.isEqual(
                                expected.getBytes(ISO_8859_1),
                                words.getLast().toLowerCase(Locale.ROOT).getBytes(ISO_8859_1));
        if (!valid) {
            reply(out, CLOSING, "");
        }
        return valid;
    }

    private void converse(InputStream in, OutputStream out) throws IOException {
        while (true) {
            try {
                List<String> words = CommandWords.read(in, MAX_COMMAND_BYTES);
                if (words == null || words.equals(List.of("quit"))) {
                    reply(out, CLOSING, "Closing CLI connection");
                    return;
                }
                if (!words.isEmpty()) {
                    reply(out, OK, commands.run(words));
                }
            } catch (CommandException refused) {
                reply(out, refused.status, refused.reason());
            }
        }
    }

    private static void reply(OutputStream out, int status, String body) throws IOException {
        out.write("%-3d %-8d\n%s\n".formatted(status, body.length(), body).getBytes(ISO_8859_1));
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
