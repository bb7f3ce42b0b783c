package io.aplomb.platform.cli;

import io.aplomb.base.BundledText;
import io.aplomb.base.Bytes;
import io.aplomb.base.text.Amounts;
import io.aplomb.host.account.SystemAccount;
import io.aplomb.host.file.FileTrees;
import io.aplomb.platform.apply.Source;
import io.aplomb.platform.node.Extraction;
import io.aplomb.platform.release.Archive;
import io.aplomb.platform.release.Delta;
import io.aplomb.platform.release.Hashes;
import io.aplomb.platform.release.Manifest;
import io.aplomb.platform.remote.Ssh;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The transfer of a bundle through {@code ssh}. The machine keeps the last large bundle as the base
 * of the next {@link Delta}, and its unpacked files for the next {@link Archive} to refer to. Its
 * shell assembles the copy, so its version of Aplomb does not matter. What has arrived of an
 * interrupted copy is a second base. Immutable.
 *
 * @param cache the machine's directory for the base and its index
 */
record BundleTransfer(Ssh ssh, String cache, Consumer<String> progress) {
    /** The usual {@link #cache}. */
    static final String CACHE = "/var/lib/aplomb/last-bundle";

    private static final String SCRIPT = BundledText.line(BundleTransfer.class, "bundle-cache.sh");

    /** The space that an unpacked bundle leaves for the cluster's store. */
    private static final long RESERVED_BYTES = 512 << 20;

    // The names of the bases in the script.
    private static final String LAST = "base";
    private static final String ARRIVED = "arrived";

    /**
     * What a machine has of earlier bundles.
     *
     * @param blocks the indexes of the bases that it has, by their names
     * @param entries the index of the last manifest
     */
    private record Base(Map<String, Bytes> blocks, Bytes entries) {
        static final Base NONE = new Base(Map.of(), Bytes.EMPTY);
    }

    /**
     * Writes a bundle to a file in a private directory of the machine.
     *
     * @return whether it is so large that the caller should {@link #keep} it after its use
     */
    boolean send(Archive bundle, String copy) throws IOException, InterruptedException {
        Archive.Content whole = bundle.whole();
        if (whole.sizeBytes() < Delta.MIN_ARCHIVE_BYTES) {
            ssh.output(Ssh.script(SCRIPT, List.of(copy, cache, "write")), whole::writeTo);
            return false;
        }
        Base base = examine(copy, whole.sizeBytes());
        Bytes arrived = base.blocks().get(ARRIVED);
        if (arrived != null) {
            progress.accept(
                    "resuming; %s have already arrived"
                            .formatted(Amounts.size(Delta.sizeBytes(arrived))));
        }
        Archive.Content changes =
                base.entries().length() == 0
                        ? whole
                        : bundle.changesFrom(base.entries().toArray(), List.of());
        // Another command may have replaced a base meanwhile, or a power cut may have damaged it.
        if (!assemble(changes, copy, base.blocks())) {
            progress.accept("the files that the machine has kept are damaged; sending all files");
            if (!assemble(whole, copy, Map.of())) {
                throw new IOException(
                        "the shell of %s prints text after a command".formatted(ssh.machine()));
            }
        }
        return true;
    }

    /**
     * Unpacks and reads a copy, on the machine that has received it. Its files go into the cache if
     * there is one, because a hard link cannot lead to another file system.
     */
    static Source read(Path copy, String cache) throws IOException {
        Path directory = Path.of(cache);
        boolean cached =
                copy.isAbsolute()
                        && Files.isDirectory(directory)
                        && !SystemAccount.controlling(directory).switched()
                        && directory.toFile().getUsableSpace()
                                > 2 * Files.size(copy) + RESERVED_BYTES;
        Path stem = cached ? directory.resolve("new" + copy.toString().replace('/', '_')) : copy;
        Optional<Source> source =
                Source.readBundle(
                        copy,
                        stem,
                        Optional.of(
                                new Extraction.Release(
                                        directory.resolve("tree"), directory.resolve("manifest"))));
        if (source.isEmpty()) {
            Files.deleteIfExists(directory.resolve("entries"));
            FileTrees.delete(Path.of(stem + ".d"));
            throw new IOException(
                    "nothing was changed, because the files that this machine had kept from the last command have changed; repeat the command");
        }
        Files.write(
                Path.of(stem + ".entries"),
                Base64.getEncoder().encode(Manifest.index(Path.of(stem + ".manifest"))));
        return source.get();
    }

    /** Keeps the files of a copy that a command has read, for the next one. */
    void keep(String copy) throws IOException, InterruptedException {
        ssh.output(Ssh.script(SCRIPT, List.of(copy, cache, "keep")), Ssh.Input.NONE);
    }

    /** Requires room for the bundle and its files, for which it gives up an interrupted copy. */
    private Base examine(String copy, long sizeBytes) throws IOException, InterruptedException {
        return examine(copy, sizeBytes, true);
    }

    private Base examine(String copy, long sizeBytes, boolean mayForget)
            throws IOException, InterruptedException {
        String[] fields =
                (FileTransfer.lastLine(ssh, SCRIPT, List.of(copy, cache, "examine")) + ",,,")
                        .split(",", -1);
        try {
            long freeBytes = Long.parseLong(fields[0].strip()) << 10;
            if (freeBytes < 2 * sizeBytes && mayForget && !fields[2].isEmpty()) {
                ssh.output(Ssh.script(SCRIPT, List.of(copy, cache, "forget")), Ssh.Input.NONE);
                return examine(copy, sizeBytes, false);
            }
            if (freeBytes < 2 * sizeBytes) {
                throw new IOException(
                        "%s has %s free for %s, and %s are needed"
                                .formatted(
                                        ssh.machine(),
                                        Amounts.size(freeBytes),
                                        copy,
                                        Amounts.size(2 * sizeBytes)));
            }
            Map<String, Bytes> blocks =
                    new TreeMap<>(Map.of(LAST, index(fields[1]), ARRIVED, index(fields[2])));
            blocks.values().removeIf(Bytes.EMPTY::equals);
            return new Base(blocks, Bytes.of(Base64.getDecoder().decode(fields[3])));
        } catch (IllegalArgumentException _) {
            return Base.NONE;
        }
    }

    /** An index that was being written can end with half a byte. */
    private static Bytes index(String hexadecimal) {
        return Bytes.of(HexFormat.of().parseHex(hexadecimal, 0, hexadecimal.length() & ~1));
    }

    /** Returns false if the copy is wrong. Without a base, it has only what ssh has verified. */
    private boolean assemble(Archive.Content bundle, String copy, Map<String, Bytes> bases)
            throws IOException, InterruptedException {
        Ssh.Input input =
                out -> {
                    MessageDigest digest = Hashes.create(bundle.sizeBytes());
                    Instructions instructions = new Instructions(out);
                    new Delta(bases, instructions, bundle.sizeBytes(), progress)
                            .send(blocks ->
                                    bundle.writeTo(
                                            bases.isEmpty()
                                                    ? blocks
                                                    : new DigestOutputStream(blocks, digest)));
                    instructions.end(bases.isEmpty() ? new byte[0] : digest.digest());
                };
        return ssh.output(Ssh.script(SCRIPT, List.of(copy, cache, "assemble")), input)
                .lines()
                .anyMatch("right"::equals);
    }

    /** The input of the script's action {@code assemble}. */
    private record Instructions(
            OutputStream out, ByteArrayOutputStream pending, ByteArrayOutputStream pendingIndex)
            implements Delta.Target {
        /** Each instruction starts a process, so blocks are sent together. */
        private static final int DATA_BYTES = 1 << 20;

        Instructions(OutputStream out) {
            this(out, new ByteArrayOutputStream(), new ByteArrayOutputStream());
        }

        @Override
        public void append(byte[] bytes, int length, byte[] index) throws IOException {
            pending.write(bytes, 0, length);
            pendingIndex.writeBytes(index);
            if (pending.size() >= DATA_BYTES) {
                writePending();
            }
        }

        @Override
        public void copy(String base, long offset, long lengthBytes, byte[] index)
                throws IOException {
            writePending();
            writeLine(base + " " + offset + " " + lengthBytes);
            writeIndex(index);
        }

        void end(byte[] checksum) throws IOException {
            writePending();
            writeLine("end " + HexFormat.of().formatHex(checksum));
        }

        private void writePending() throws IOException {
            if (pending.size() > 0) {
                writeLine("data " + pending.size());
                pending.writeTo(out);
                writeIndex(pendingIndex.toByteArray());
                pending.reset();
                pendingIndex.reset();
            }
        }

        private void writeIndex(byte[] index) throws IOException {
            writeLine("blocks " + HexFormat.of().formatHex(index));
        }

        private void writeLine(String line) throws IOException {
            out.write((line + "\n").getBytes(StandardCharsets.US_ASCII));
        }
    }
}
