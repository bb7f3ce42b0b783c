package io.aplomb.platform.cli;

import io.aplomb.base.BundledText;
import io.aplomb.base.Bytes;
import io.aplomb.base.hash.Digest;
import io.aplomb.base.text.Amounts;
import io.aplomb.host.account.SystemAccount;
import io.aplomb.host.file.FileTrees;
import io.aplomb.platform.apply.Source;
import io.aplomb.platform.node.Extraction;
import io.aplomb.platform.release.Archive;
import io.aplomb.platform.release.Delta;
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
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The transfer of a bundle through {@code ssh}. The machine keeps the last large bundle as the base
 * of the next {@link Delta}, and its unpacked files for the next {@link Archive} to refer to. Its
 * shell assembles the copy, so its version of Aplomb does not matter. Immutable.
 *
 * @param cache the machine's directory for the base and its index
 */
record BundleTransfer(Ssh ssh, String cache, Consumer<String> progress) {
    /** The usual {@link #cache}. */
    static final String CACHE = "/var/lib/aplomb/last-bundle";

    private static final String SCRIPT = BundledText.line(BundleTransfer.class, "bundle-cache.sh");

    /** The space that an unpacked bundle leaves for the cluster's store. */
    private static final long RESERVED_BYTES = 512 << 20;

    /** What a machine has of the last bundle: the indexes of its archive and of its manifest. */
    private record Base(Bytes blocks, Bytes entries) {
        static final Base NONE = new Base(Bytes.EMPTY, Bytes.EMPTY);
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
        try {
            assemble(
                    base.entries().length() == 0
                            ? whole
                            : bundle.changesFrom(base.entries().toArray(), List.of()),
                    copy,
                    base.blocks().toArray());
        } catch (IOException failed) {
            if (base.blocks().length() == 0) {
                throw failed;
            }
            // Another command may have replaced the base meanwhile.
            progress.accept("sending all files, after: " + failed.getMessage());
            assemble(whole, copy, new byte[0]);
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

    /** Requires room for the bundle and its files. */
    private Base examine(String copy, long sizeBytes) throws IOException, InterruptedException {
        String[] fields =
                (FileTransfer.lastLine(ssh, SCRIPT, List.of(copy, cache, "examine")) + ",,")
                        .split(",", -1);
        try {
            long freeBytes = Long.parseLong(fields[0].strip()) << 10;
            if (freeBytes < 2 * sizeBytes) {
                throw new IOException(
                        "%s has %s free for %s, and %s are needed"
                                .formatted(
                                        ssh.machine(),
                                        Amounts.size(freeBytes),
                                        copy,
                                        Amounts.size(2 * sizeBytes)));
            }
            return new Base(
                    Bytes.of(Base64.getDecoder().decode(fields[1])),
                    Bytes.of(Base64.getDecoder().decode(fields[2])));
        } catch (IllegalArgumentException _) {
            return Base.NONE;
        }
    }

    private void assemble(Archive.Content bundle, String copy, byte[] baseIndex)
            throws IOException, InterruptedException {
        ssh.output(
                Ssh.script(SCRIPT, List.of(copy, cache, "assemble")),
                out -> {
                    MessageDigest digest = Digest.SHA_256.create();
                    Instructions instructions = new Instructions(out, new ByteArrayOutputStream());
                    byte[] index =
                            new Delta(baseIndex, instructions, bundle.sizeBytes(), progress)
                                    .send(blocks ->
                                            bundle.writeTo(new DigestOutputStream(blocks, digest)));
                    instructions.end(digest.digest(), index);
                });
    }

    /** The input of the script's action {@code assemble}. */
    private record Instructions(OutputStream out, ByteArrayOutputStream pending)
            implements Delta.Target {
        /** Each instruction starts a process, so blocks are sent together. */
        private static final int DATA_BYTES = 1 << 20;

        @Override
        public void append(byte[] bytes, int length) throws IOException {
            pending.write(bytes, 0, length);
            if (pending.size() >= DATA_BYTES) {
                writePending();
            }
        }

        @Override
        public void copy(long offset, long lengthBytes) throws IOException {
            writePending();
            writeLine("copy " + offset + " " + lengthBytes);
        }

        void end(byte[] checksum, byte[] index) throws IOException {
            writePending();
            writeLine("end " + HexFormat.of().formatHex(checksum));
            out.write(Base64.getEncoder().encode(index));
        }

        private void writePending() throws IOException {
            if (pending.size() > 0) {
                writeLine("data " + pending.size());
                pending.writeTo(out);
                pending.reset();
            }
        }

        private void writeLine(String line) throws IOException {
            out.write((line + "\n").getBytes(StandardCharsets.US_ASCII));
        }
    }
}
