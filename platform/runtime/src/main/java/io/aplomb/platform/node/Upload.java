package io.aplomb.platform.node;

import io.aplomb.base.hash.Digest;
import io.aplomb.base.text.Amounts;
import io.aplomb.host.rpc.AdminStream;
import io.aplomb.host.time.SystemClock;
import io.aplomb.linux.SystemError;
import io.aplomb.platform.compile.Artifact;
import io.aplomb.platform.release.Archive;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/**
 * One copy of an archive to a machine's {@link Releases}, in a stream through the local daemon.
 * Only the files that the machine lacks are sent, also after an interruption.
 *
 * @param socket the admin socket of the local daemon
 * @param progress receives a line every ten seconds
 */
public record Upload(
        Path socket, MachineClient client, Artifact artifact, Consumer<String> progress) {
    private static final Set<SystemError> CLOSED =
            Set.of(SystemError.EPIPE, SystemError.ECONNRESET);

    /** Copies the archive to the machine, where it appears completely or not at all. */
    public void run(Archive archive) throws IOException, InterruptedException {
        Releases.Base base =
                client.transport()
                        .call(
                                client.machine(),
                                Releases.BASE,
                                new Releases.BaseQuery(
                                        artifact.digest(),
                                        series(),
                                        List.copyOf(archive.copies().values())));
        if (base.arrived() > 0) {
            report(
                    "resuming; %d files and directories have already arrived"
                            .formatted(base.arrived()));
        }
        if (!send(archive.changesFrom(base.index().toArray(), base.copies()))) {
            report("the copy differs from the plan; sending all files");
            if (!send(archive.changesFrom(new byte[0], List.of()))) {
                throw new IOException(
                        Archive.CHANGED
                                + (artifact.isForBackup()
                                        ? "; if one was edited on this machine, run aplomb apply with the originals"
                                        : ""));
            }
        }
    }

    private String series() {
        return Digest.SHA_256.hex(artifact.reader() + ":" + artifact.source()).substring(0, 16);
    }

    private void report(String text) {
        progress.accept(client.machine() + ": " + text);
    }

    /** Returns false if the result has a wrong digest. The machine may say so at any time. */
    private boolean send(Archive.Content content) throws IOException, InterruptedException {
        ReleaseTransfer.Offer offer =
                new ReleaseTransfer.Offer(
                        client.machine(), artifact.digest(), series(), content.sizeBytes());
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
                AdminStream stream = AdminStream.open(socket, ReleaseTransfer.UPLOAD, offer)) {
            Future<Receipt> receipt = threads.submit(() -> awaitReceipt(stream, offer));
            try {
                content.writeTo(stream.out());
            } catch (IOException failed) {
                // Once the other side has ended the stream, its receipt or its absence has the
                // cause.
                if (!(failed instanceof ClosedChannelException)
                        && SystemError.of(failed).filter(CLOSED::contains).isEmpty()) {
                    throw failed;
                }
            }
            return receipt.get().isComplete();
        } catch (ExecutionException failed) {
            throw new IOException(Objects.requireNonNull(failed.getCause()).getMessage(), failed);
        }
    }

    private Receipt awaitReceipt(AdminStream stream, ReleaseTransfer.Offer offer)
            throws IOException {
        long startMs = SystemClock.nowMs();
        try (stream) {
            return Receipt.await(
                    stream.in(),
                    doneBytes ->
                            report(
                                    Amounts.progress(
                                            doneBytes,
                                            offer.sizeBytes(),
                                            SystemClock.nowMs() - startMs)));
        } catch (IOException _) {
            throw new IOException(
                    "the connection to %s has ended before the copy was complete; repeat the command"
                            .formatted(client.machine()));
        }
    }
}
