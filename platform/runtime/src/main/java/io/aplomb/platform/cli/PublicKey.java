package io.aplomb.platform.cli;

import io.aplomb.base.hash.Digest;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A public key of OpenSSH, as a {@code .pub} file has it.
 *
 * @param text its type and its Base64, without options or a comment
 */
record PublicKey(String text) {
    /** The limit of a line of {@code authorized_keys}; see sshd(8). */
    static final int MAX_BYTES = 8 << 10;

    private static final Pattern LINE =
            Pattern.compile(
                    "(ssh-ed25519|ssh-rsa|ecdsa-sha2-nistp(?:256|384|521)|sk-(?:ssh-ed25519|ecdsa-sha2-nistp256)@openssh\\.com)[ \\t]+(\\S+)(?:[ \\t].*)?");

    /**
     * The fields of each kind of key, with its type; see RFC 4253, section 6.6, and PROTOCOL.u2f.
     */
    private static int fieldCount(String type) {
        return (type.contains("ed25519") ? 2 : 3) + (type.startsWith("sk-") ? 1 : 0);
    }

    /**
     * Parses the contents of a file.
     *
     * @throws IOException with a position, unless it has exactly one key
     */
    static PublicKey parse(String file, String contents) throws IOException {
        if (contents.contains("PRIVATE KEY")) {
            throw new IOException(
                    file
                            + " is a private key, which its owner must keep; use the file that ends in .pub");
        }
        List<String> lines = contents.replace("\uFEFF", "").lines().map(String::strip).toList();
        Optional<PublicKey> found = Optional.empty();
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).isEmpty() || lines.get(i).startsWith("#")) {
                continue;
            }
            Matcher line = LINE.matcher(lines.get(i));
            String position = "%s:%d:".formatted(file, i + 1);
            if (found.isPresent()) {
                throw new IOException(position + "1: expected only one key, on one line");
            } else if (!line.matches()) {
                throw new IOException(
                        position + "1: expected a public key, such as: ssh-ed25519 AAAA...");
            } else if (!isComplete(line.group(1), line.group(2))) {
                throw new IOException(
                        position
                                + (line.start(2) + 1)
                                + ": the key is incomplete or damaged; copy it again");
            }
            found = Optional.of(new PublicKey(line.group(1) + " " + line.group(2)));
        }
        return found.orElseThrow(() -> new IOException(file + " has no key"));
    }

    private static boolean isComplete(String type, String encoded) {
        try {
            ByteBuffer fields = ByteBuffer.wrap(Base64.getDecoder().decode(encoded));
            for (int i = 0; i < fieldCount(type); i++) {
                int length = fields.getInt();
                String field =
                        StandardCharsets.ISO_8859_1
                                .decode(fields.slice(fields.position(), length))
                                .toString();
                if (i == 0 && !field.equals(type)) {
                    return false;
                }
                fields.position(fields.position() + length);
            }
            return !fields.hasRemaining();
        } catch (IllegalArgumentException
                | BufferUnderflowException
                | IndexOutOfBoundsException damaged) {
            return false;
        }
    }

    /** Returns what {@code ssh-keygen -l} prints. */
    String fingerprint() {
        byte[] key = Base64.getDecoder().decode(text.substring(text.indexOf(' ') + 1));
        return "SHA256:"
                + Base64.getEncoder().withoutPadding().encodeToString(Digest.SHA_256.of(key));
    }
}
