package io.aplomb.testkit;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * Makes the programs that a test has written executable, while other tests start processes. The
 * child of another test can inherit the file while it is open for writing, and the kernel refuses
 * to execute such a file (ETXTBSY in execve(2)). Thread-safe.
 */
public final class Executables {
    private Executables() {}

    /**
     * Replaces a file with a copy of mode 755 that this process has never opened, and returns it.
     */
    public static Path make(Path file) throws IOException {
        Path copy = file.resolveSibling(file.getFileName() + ".copy");
        Process install =
                new ProcessBuilder("install", "-m", "755", file.toString(), copy.toString())
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start();
        try {
            if (install.waitFor() != 0) {
                throw new IOException("cannot copy " + file);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
        return Files.move(copy, file, StandardCopyOption.REPLACE_EXISTING);
    }
}
