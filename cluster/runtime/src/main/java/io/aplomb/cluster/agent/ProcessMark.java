package io.aplomb.cluster.agent;

import io.aplomb.base.hash.Digest;
import io.aplomb.host.file.AtomicFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The secret value in the environment by which the processes of a resource are recognized. Only a
 * process's own user and root can read its environment. The values derive from a key in the node's
 * run directory, so they outlast the daemon, and one of them does not reveal another. Thread-safe.
 */
public final class ProcessMark {
    private static final Logger LOG = LoggerFactory.getLogger(ProcessMark.class);
    private static final int KEY_BYTES = 32;
    private static final int MARK_BYTES = 16;

    /** The key of a node that has none yet, or that cannot store one. */
    private static final byte[] NEW_KEY = new byte[KEY_BYTES];

    static {
        new SecureRandom().nextBytes(NEW_KEY);
    }

    private ProcessMark() {}

    /** Returns the mark for a name on a node, as 32 hexadecimal digits. */
    public static String of(AgentPaths paths, String name) {
        MessageDigest digest = Digest.SHA_256.create();
        digest.update(key(paths.run().resolve("aplomb-process.key")));
        byte[] hash = digest.digest((paths.state() + "\0" + name).getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().formatHex(hash, 0, MARK_BYTES);
    }

    private static byte[] key(Path file) {
        // An interrupt would close the channels, and so change the mark.
        boolean interrupted = Thread.interrupted();
        try {
            byte[] stored = Files.exists(file) ? Files.readAllBytes(file) : new byte[0];
            if (stored.length == KEY_BYTES) {
                return stored;
            }
            AtomicFile.write(file, NEW_KEY, AtomicFile.Mode.PRIVATE, AtomicFile.Option.NO_SYNC);
        } catch (IOException failed) {
            LOG.debug("cannot use {}: {}", file, failed.getMessage());
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
        return NEW_KEY;
    }
}
