package io.aplomb.cache.varnishd;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.aplomb.cache.vcl.Strings;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The server side of the protocol of varnish-cli(7). Thread-safe. */
final class ManagementProtocol {
    private static final Logger LOG = LoggerFactory.getLogger(ManagementProtocol.class);
    private static final int OK = 200;
    private static final int CHALLENGE_LETTERS = 32;

    /** Limits for a peer that has not authenticated. */
    private static final int MAX_AUTH_BYTES = 256;

    private static final int AUTH_TIMEOUT_MS = 10_000;
    private static final int MAX_AUTH_COMMANDS = 8;

    private final SecureRandom random = new SecureRandom();
    private final byte @Nullable [] secret;
    private final Commands commands;

    /**
     * @param secret null to accept every peer
     */
    ManagementProtocol(byte @Nullable [] secret, Commands commands) {
        this.secret = secret;
        this.commands = commands;
    }

    /** Authenticates the peer, runs its commands, and closes the socket. */
    void serve(Socket socket) {
        try (socket) {
            InputStream in = new BufferedInputStream(socket.getInputStream());
            OutputStream out = socket.getOutputStream();
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(AUTH_TIMEOUT_MS);
            if (secret == null || authenticate(in, out, secret)) {
                socket.setSoTimeout(0);
                converse(in, out);
            }
        } catch (IOException | CommandException e) {
            LOG.debug("a management connection ended", e);
        }
    }

    /** Runs the commands of a trusted peer, until {@code quit} or the end of the input. */
    void converse(InputStream in, OutputStream out) throws IOException {
        reply(out, OK, Commands.BANNER);
        while (true) {
            try {
                List<String> line = CommandReader.read(in, CommandReader.MAX_COMMAND_BYTES);
                if (line == null) {
                    return;
                }
                if (!line.isEmpty()) {
                    reply(out, OK, commands.run(line));
                }
            } catch (CommandException refused) {
                reply(out, refused.status, refused.reason());
                if (refused.status == CommandException.CLOSING) {
                    return;
                }
            }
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
        List<String> line = CommandReader.read(in, MAX_AUTH_BYTES);
        for (int i = 1;
                i < MAX_AUTH_COMMANDS
                        && line != null
                        && !line.contains("auth")
                        && !line.contains("quit");
                i++) {
            reply(out, CommandException.UNKNOWN, "Authentication required.");
            line = CommandReader.read(in, MAX_AUTH_BYTES);
        }
        String expected =
                HexFormat.of()
                        .formatHex(
                                Strings.sha256(
                                        challenge + new String(key, ISO_8859_1) + challenge));
        boolean valid =
                line != null
                        && line.size() == 2
                        && line.getFirst().equals("auth")
                        && MessageDigest.isEqual(
                                expected.getBytes(ISO_8859_1),
                                line.getLast().toLowerCase(Locale.ROOT).getBytes(ISO_8859_1));
        if (!valid) {
            reply(out, CommandException.CLOSING, "");
        }
        return valid;
    }

    private static void reply(OutputStream out, int status, String body) throws IOException {
        out.write("%-3d %-8d\n%s\n".formatted(status, body.length(), body).getBytes(ISO_8859_1));
        out.flush();
    }
}
