package io.aplomb.host.process;

import java.io.IOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The files of this program, for a process that gives up the rights with which it has opened them.
 * The jar may be where only root can reach it, as in a clone below {@code /root}. Thread-safe.
 */
public final class ProgramFiles {
    private static volatile boolean held;

    private ProgramFiles() {}

    /**
     * Opens the jars of the class path for the rest of the process's life.
     *
     * <p>The class loader keeps a jar open for its classes. Resources, such as message bundles and
     * native libraries, are read through {@code jar:} URLs, which have their own cache of open
     * jars. Reading one entry of each jar fills both. Only {@link java.util.ServiceLoader} bypasses
     * that cache; see {@link io.aplomb.base.BundledService}.
     */
    public static void holdOpen() {
        if (held) {
            return;
        }
        ClassLoader.getSystemClassLoader()
                .resources("META-INF/MANIFEST.MF")
                .forEach(ProgramFiles::read);
        held = true;
    }

    private static void read(URL entry) {
        try {
            entry.openStream().close();
        } catch (IOException removed) {
            // An upgrade has removed this jar, so the change of account loses nothing.
        }
    }

    /**
     * Fails if the process can no longer read the Java runtime. The JVM opens its libraries, time
     * zones and security settings by their paths when it first needs them, which may be days later.
     */
    static void requireRuntime() throws IOException {
        Path home = Path.of(System.getProperty("java.home"));
        if (!Files.isReadable(home.resolve("lib/modules"))) {
            throw new IOException(
                    ("the configured user cannot read the Java runtime in %s; move it to a"
                                    + " directory that every user may enter, such as /opt")
                            .formatted(home));
        }
    }
}
