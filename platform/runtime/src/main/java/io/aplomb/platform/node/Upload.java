package io.aplomb.platform.node;

import io.aplomb.base.Bytes;
import io.aplomb.base.hash.Digest;
import io.aplomb.host.rpc.CallFailedException;
import io.aplomb.host.rpc.Transport;
import io.aplomb.platform.compile.Artifact;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;

/** One copy of an archive to a machine's {@link Releases}. Not thread-safe. */
final class Upload implements Delta.Target {
    /** Larger requests survive collections of the young generation, and so make the heaps grow. */
    private static final int CHUNK_BYTES = 64 << 10;

    private final Transport transport;
    private final String machine;
    private final String digest;
    private final String series;
    private long offset;

    Upload(MachineClient client, Artifact artifact) {
        this.transport = client.transport();
        this.machine = client.machine();
        this.digest = artifact.digest();
        this.series =
                Digest.SHA_256.hex(artifact.reader() + ":" + artifact.source()).substring(0, 16);
    }

    void run(Archive.Content archive, Consumer<String> progress) throws IOException {
        long sizeBytes = Archive.sizeBytes(archive);
        Consumer<String> report = text -> progress.accept(machine + ": " + text);
        Optional<Bytes> base =
                sizeBytes < Delta.MIN_ARCHIVE_BYTES ? Optional.empty() : begin(sizeBytes, report);
        byte[] index =
                new Delta(base.orElse(Bytes.EMPTY).toArray(), this, sizeBytes, report)
                        .send(archive);
        if (base.isEmpty()) {
            transport.run(machine, MachineClient.UNPACK, digest);
        } else if (!transport.call(
                machine,
                MachineClient.END_UPLOAD,
                new MachineClient.UploadEnd(digest, series, Bytes.of(index)))) {
            report.accept("the copy differs from the plan; sending all files");
            offset = 0;
            byte[] _ = new Delta(new byte[0], this, sizeBytes, report).send(archive);
            transport.run(machine, MachineClient.UNPACK, digest);
        }
    }

    /**
     * Returns the index of the machine's base, or nothing if the machine runs version 1.0.0-rc1.
     */
    private Optional<Bytes> begin(long sizeBytes, Consumer<String> report) throws IOException {
        try {
            return Optional.of(
                    transport.call(
                            machine,
                            MachineClient.BEGIN_UPLOAD,
                            new MachineClient.UploadStart(digest, series, sizeBytes)));
        } catch (CallFailedException failed) {
            if (failed.code() != CallFailedException.Code.UNSUPPORTED) {
                throw failed;
            }
            report.accept(
                    "sending all files, because the machine runs an earlier version of Aplomb");
            return Optional.empty();
        }
    }

    @Override
    public void append(byte[] bytes, int length) throws IOException {
        for (int from = 0; from < length; from += CHUNK_BYTES) {
            Bytes content =
                    Bytes.of(Arrays.copyOfRange(bytes, from, Math.min(length, from + CHUNK_BYTES)));
            transport.run(
                    machine,
                    MachineClient.APPEND,
                    new MachineClient.Chunk(digest, offset, content));
            offset += content.length();
        }
    }

    @Override
    public void copy(long baseOffset, long lengthBytes) throws IOException {
        transport.run(
                machine,
                MachineClient.APPEND_RANGE,
                new MachineClient.BaseRange(digest, series, baseOffset, lengthBytes));
        offset += lengthBytes;
    }
}
