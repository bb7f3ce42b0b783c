package io.aplomb.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;

/** Skips tests for which the current user lacks privileges. */
public final class RequiredPrivileges {
    private static final int ROOT = 0;

    private RequiredPrivileges() {}

    /** Skips the test unless it runs as root, which it needs to create network namespaces. */
    public static void root() {
        try {
            Object user = Files.getAttribute(Path.of("/proc/self"), "unix:uid");
            Assumptions.assumeTrue(
                    Integer.valueOf(ROOT).equals(user), "only root may make network namespaces");
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
