package io.aplomb.daemon.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.aplomb.base.hash.Digest;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Installs texts in this machine's files, and records which texts came from the store. That record
 * distinguishes a file that is behind, and may be replaced, from one that somebody has edited.
 *
 * <pre>
 *  record the old and the new text -> replace the file -> reload -> record only the new text
 * </pre>
 *
 * After an interruption the file has one of the recorded texts, and the record shows that a reload
 * is due. A record has the store's id, the file's path and the texts' digests, one per line. Not
 * thread-safe.
 *
 * @param store the id of the store; the records of another one do not count
 */
record Installations(Path directory, String store, AtomicWriter disk) {
    private static final int HEADER_LINES = 2;
    private static final int SHORT_DIGEST_CHARS = 8;

    /** Returns whether a text is one that the store has put into the file. */
    boolean isInstalled(ManagedFile file, String text) throws IOException {
        return digests(file).contains(Digest.SHA_256.hex(text));
    }

    /** Returns whether an installation did not get as far as a successful reload. */
    boolean isUnfinished(ManagedFile file) throws IOException {
        return digests(file).size() > 1;
    }

    /** Returns the file that a document was last installed in, if it still exists. */
    Optional<Path> path(String document) throws IOException {
        return lines(document).stream().skip(1).findFirst().map(Path::of).filter(Files::exists);
    }

    /** Records that the file has a text of the store. */
    void confirm(ManagedFile file, String text) throws IOException {
        record(file, List.of(Digest.SHA_256.hex(text)));
    }

    /** Replaces the file and reloads its processes. */
    void install(ManagedFile file, String text) throws IOException {
        String old = file.read();
        record(
                file,
                List.of(
                        Digest.SHA_256.hex(isInstalled(file, old) ? old : text),
                        Digest.SHA_256.hex(text)));
        if (!old.equals(text)) {
            file.write(text, disk);
        }
        file.reload();
        confirm(file, text);
    }

    /** Keeps a copy of an edited file, and returns its path. */
    Path saveCopy(ManagedFile file) throws IOException {
        String text = file.read();
        Path copy =
                fileOf(
                        file.name(),
                        Digest.SHA_256.hex(text).substring(0, SHORT_DIGEST_CHARS) + ".saved");
        disk.write(copy, text.getBytes(UTF_8));
        return copy;
    }

    private void record(ManagedFile file, List<String> digests) throws IOException {
        List<String> lines = new ArrayList<>(List.of(store, file.path().toString()));
        lines.addAll(digests);
        if (!lines.equals(lines(file.name()))) {
            disk.write(fileOf(file.name(), "installed"), String.join("\n", lines).getBytes(UTF_8));
        }
    }

    private List<String> digests(ManagedFile file) throws IOException {
        List<String> lines = lines(file.name());
        return lines.size() > HEADER_LINES && lines.get(1).equals(file.path().toString())
                ? lines.subList(HEADER_LINES, lines.size())
                : List.of();
    }

    private List<String> lines(String document) throws IOException {
        Path record = fileOf(document, "installed");
        List<String> lines = Files.exists(record) ? Files.readAllLines(record) : List.of();
        return lines.indexOf(store) == 0 ? lines : List.of();
    }

    private Path fileOf(String document, String suffix) {
        return directory.resolve(URLEncoder.encode(document, UTF_8) + '.' + suffix);
    }
}
