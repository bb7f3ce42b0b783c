package io.aplomb.daemon;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.aplomb.host.file.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The rule that keeps needrestart from restarting Aplomb's units after an update of a library.
 *
 * <p>The servers outlive a restart of {@code aplomb.service}, so it would only make the update seem
 * complete. A restart of a unit that limits an application would kill that application on all
 * machines at once. The daemon writes the rule, so that every kind of installation gets it.
 */
final class NeedrestartRule {
    private static final Logger LOG = LoggerFactory.getLogger(NeedrestartRule.class);

    private static final String RULE =
            """
            # Written by Aplomb if it is missing. Use 'aplomb maintain --reboot' to restart its servers.
            $nrconf{override_rc}{qr(^aplomb(-limits-.*)?\\.service$)} = 0;
            """;

    private NeedrestartRule() {}

    /**
     * Writes the rule if this process belongs to the system's {@code aplomb.service}, even before
     * needrestart is installed. An existing file stays as it is.
     *
     * @param root the root directory, except in tests
     */
    static void install(Path root) {
        Path directory = root.resolve("etc/needrestart/conf.d");
        Path file = directory.resolve("aplomb.conf");
        try {
            boolean isService =
                    Files.readAllLines(root.resolve("proc/self/cgroup")).stream()
                            .anyMatch(line -> line.endsWith("/system.slice/aplomb.service"));
            if (isService && !Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
                Files.createDirectories(directory);
                AtomicFile.write(file, RULE.getBytes(US_ASCII), AtomicFile.Mode.READABLE);
            }
        } catch (NoSuchFileException withoutControlGroups) {
            // No systemd runs on such a kernel.
        } catch (IOException failed) {
            LOG.warn(
                    "cannot write {}, so needrestart may restart this service: {}",
                    file,
                    failed.toString());
        }
    }
}
