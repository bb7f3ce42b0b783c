package io.aplomb.databases.server;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * A copy beside a data directory, on which a drill runs a second server. Immutable.
 *
 * @param data the directory of the original
 */
public record DataCopy(Account account, Path data) {

    /** The end of the name of a copy. */
    public static final String SUFFIX = ".aplomb-drill";

    private static final Duration LIMIT = Duration.ofHours(24);

    private Path path() {
        return data.resolveSibling(data.getFileName() + SUFFIX);
    }

    /**
     * Copies the data of a stopped server, in place of an earlier copy, and returns the directory.
     */
    public Path create(Consumer<String> progress) throws IOException, InterruptedException {
        remove();
        account.createDirectory(path());
        long totalBytes = CopyProgress.sizeBytes(data);
        try (CopyProgress _ = CopyProgress.watch("cloning", path(), totalBytes, progress)) {
            // Through a link, such as that of a tablespace, the second server would change the
            // original.
            String links = run("find", data + "/", "-type", "l", "-print", "-quit");
            if (!links.isEmpty()) {
                throw new IOException(
                        "the data cannot be copied, because it has the symbolic link "
                                + links.strip());
            }
            try {
                run("cp", "-aT", "--reflink=always", "--", data + "/", path().toString());
            } catch (IOException cannotShareBlocks) {
                CloneChecks.requireRoom(path(), totalBytes);
                run("cp", "-afT", "--", data + "/", path().toString());
            }
            return path();
        } catch (IOException failed) {
            remove(); // the disk may be full
            throw failed;
        }
    }

    /** Removes the copy. */
    public void remove() throws IOException, InterruptedException {
        account.removeDirectory(path(), LIMIT);
    }

    private String run(String... program) throws IOException, InterruptedException {
        return account.run(List.of(program), Map.of(), "", LIMIT);
    }
}
