package io.aplomb.platform.cli;

import io.aplomb.base.hash.Digest;
import io.aplomb.base.text.Amounts;
import io.aplomb.platform.node.Archive;
import io.aplomb.platform.node.Delta;
import io.aplomb.platform.remote.Ssh;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;

/**
 * The transfer of a bundle through {@code ssh}. The machine keeps the last large bundle as the base
 * of the next {@link Delta}. Its shell assembles the copy, so its version of Aplomb does not
 * matter. Immutable.
 *
 * @param cache the machine's directory for the base and its index
 */
record BundleTransfer(Ssh ssh, String cache, Consumer<String> progress) {
    /** The usual {@link #cache}. */
    static final String CACHE = "/var/lib/aplomb/last-bundle";

    /**
     * Replaces the cache $2 by a directory beside the copy $1, unless its parent is root's alone.
     */
    private static final String GUARD =
            "[ -n \"$(find \"${2%/*}/\" -maxdepth 0 -uid \"$(stat -c %u \"${1%/*}\")\" ! -perm /022 2>/dev/null)\" ] || set -- \"$1\" \"$1.cache\"; ";

    /**
     * Writes a small copy $1. It removes the cache $2, which could keep a former private key for
     * ever.
     */
    private static final String WRITE = GUARD + "rm -rf \"$2\"; cat >\"$1\"";

    /** Prints the free KiB beside the copy $1, and the index in the cache $2. */
    private static final String EXAMINE =
            GUARD
                    + "echo; echo $(df -k --output=avail \"${1%/*}\" | tail -n 1) $(cat \"$2/index\" 2>/dev/null)";

    /**
     * Writes the copy $1 from the {@link Instructions}, verifies it, and tries to keep it in $2.
     */
    private static final String ASSEMBLE =
            GUARD
                    + String.join(
                            " ",
                            "umask 077; rm -f \"$2/index\"; part='dd bs=64K iflag=fullblock,count_bytes,skip_bytes status=none';",
                            "while read -r kind first second; do case $kind in",
                            "data) $part count=$first;; copy) $part if=\"$2/base\" skip=$first count=$second;; *) break;;",
                            "esac; done >\"$1\"; cat >\"$1.index\";",
                            "[ \"$(sha256sum <\"$1\")\" = \"$first  -\" ] || { echo the checksum is wrong >&2; exit 1; };",
                            "rm -f \"$2/base\"; mkdir -p \"$2\" && ln \"$1\" \"$2/base\" && mv \"$1.index\" \"$2/index\" || true");

    /** Writes a bundle to a file in a private directory of the machine. */
    void send(Archive.Content bundle, String copy) throws IOException, InterruptedException {
        long sizeBytes = Archive.sizeBytes(bundle);
        if (sizeBytes < Delta.MIN_ARCHIVE_BYTES) {
            ssh.output(Ssh.script(WRITE, List.of(copy, cache)), bundle::writeTo);
            return;
        }
        byte[] index = examine(copy, sizeBytes);
        try {
            assemble(bundle, copy, sizeBytes, index);
        } catch (IOException failed) {
            if (index.length == 0) {
                throw failed;
            }
            // Another command may have replaced the base meanwhile.
            progress.accept("sending all files, after: " + failed.getMessage());
            assemble(bundle, copy, sizeBytes, new byte[0]);
        }
    }

    /** Requires room for the bundle and its files, and returns the base's index. */
    private byte[] examine(String copy, long sizeBytes) throws IOException, InterruptedException {
        String[] fields = FileTransfer.lastLine(ssh, EXAMINE, List.of(copy, cache)).split(" ", 2);
        try {
            long freeBytes = Long.parseLong(fields[0]) << 10;
            if (freeBytes < 2 * sizeBytes) {
                throw new IOException(
                        "%s has %s free for %s, and %s are needed"
                                .formatted(
                                        ssh.machine(),
                                        Amounts.size(freeBytes),
                                        copy,
                                        Amounts.size(2 * sizeBytes)));
            }
            return Base64.getDecoder().decode(fields.length > 1 ? fields[1] : "");
        } catch (IllegalArgumentException _) {
            return new byte[0];
        }
    }

    private void assemble(Archive.Content bundle, String copy, long sizeBytes, byte[] baseIndex)
            throws IOException, InterruptedException {
        ssh.output(
                Ssh.script(ASSEMBLE, List.of(copy, cache)),
                out -> {
                    MessageDigest digest = Digest.SHA_256.create();
                    Instructions instructions = new Instructions(out, new ByteArrayOutputStream());
                    byte[] index =
                            new Delta(baseIndex, instructions, sizeBytes, progress)
                                    .send(
                                            blocks ->
                                                    bundle.writeTo(
                                                            new DigestOutputStream(
                                                                    blocks, digest)));
                    instructions.end(digest.digest(), index);
                });
    }

    /** The input of {@link #ASSEMBLE}. */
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
