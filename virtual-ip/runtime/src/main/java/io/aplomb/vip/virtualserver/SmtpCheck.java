package io.aplomb.vip.virtualserver;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.aplomb.vip.model.Checker;
import io.aplomb.vip.virtualserver.RealServerCheck.Result;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;

/**
 * {@code SMTP_CHECK}: succeeds if the server greets with 220 and answers HELO with 250 (RFC 5321
 * section 4.2).
 */
record SmtpCheck(Checker.Smtp config) implements RealServerCheck {
    /**
     * Limit on all lines of a reply, each of which may have 512 bytes (RFC 5321 section 4.5.3.1.5).
     */
    private static final int MAX_REPLY_BYTES = 16_384;

    private static final int CODE_CHARS = 3;

    @Override
    public Result run() throws IOException {
        try (Socket socket = RealServerCheck.endpoint(config.target()).connect()) {
            InputStream in = new BufferedInputStream(socket.getInputStream());
            String greeting = readReply(in);
            if (!greeting.startsWith("220")) {
                return Result.failed("greeted with " + greeting);
            }
            socket.getOutputStream().write(("HELO " + config.heloName() + "\r\n").getBytes(UTF_8));
            String reply = readReply(in);
            if (!reply.startsWith("250")) {
                return Result.failed("answered HELO with " + reply);
            }
            try {
                socket.getOutputStream().write("QUIT\r\n".getBytes(UTF_8));
                readReply(in);
            } catch (IOException e) {
                return Result.passed("answered HELO, but not QUIT");
            }
            return Result.passed("answered HELO");
        }
    }

    /** Returns the last line of a reply, without control characters. */
    private static String readReply(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int count = 0; count < MAX_REPLY_BYTES; count++) {
            int next = in.read();
            if (next < 0) {
                throw new EOFException("the server closed the connection");
            }
            if (next == '\n') {
                if (line.length() <= CODE_CHARS || line.charAt(CODE_CHARS) != '-') {
                    return line.toString();
                }
                line.setLength(0);
            } else if (!Character.isISOControl(next)) {
                line.append((char) next);
            }
        }
        throw new IOException("the reply is too long");
    }
}
