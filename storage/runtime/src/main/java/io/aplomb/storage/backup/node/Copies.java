package io.aplomb.storage.backup.node;

import io.aplomb.host.backup.BackupEngine;
import io.aplomb.host.process.SystemPrograms;
import io.aplomb.storage.restic.ScratchDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The temporary servers that run on restored copies on this machine. Thread-safe. */
final class Copies {
    /** Each takes the space of a whole database, and the memory of a small server. */
    private static final int MAX_COPIES = 4;

    /** The copies that are open or being made, by their numbers. */
    private final Map<Integer, Copy> open = new ConcurrentHashMap<>();

    /** One copy. Closing it removes it. */
    final class Copy implements AutoCloseable {
        private final int id;
        private @Nullable ScratchDirectory scratch;
        private BackupEngine.@Nullable Copy server;

        private Copy(int id) {
            this.id = id;
        }

        int id() {
            return id;
        }

        synchronized BackupEngine.Copy server() {
            return Objects.requireNonNull(server);
        }

        private synchronized void start(RunContext context, Request request)
                throws IOException, InterruptedException {
            BackupEngine engine = RunContext.engine(context.local(), context.job());
            BackupEngine.Sql sql = engine.sql();
            scratch = context.scratch(context.job(), "copy" + id);
            Path work = scratch.share(engine.account());
            Path data = new Restoration(context).recoverInto(request, scratch, work);
            List<String> asAccount = engine.account().commandPrefix();
            SystemPrograms.run(asAccount, "chmod", "-R", "go=", "--", work.toString());
            SystemPrograms.run(asAccount, "chmod", "go=x", "--", work.toString());
            server = sql.serve(work, data);
        }

        @Override
        public synchronized void close() {
            Optional.ofNullable(server).ifPresent(BackupEngine.Copy::close);
            Optional.ofNullable(scratch).ifPresent(ScratchDirectory::close);
            server = null;
            scratch = null;
            open.remove(id, this);
        }
    }

    /** Restores a database, and starts a server on it, which outlives the run. */
    Copy start(RunContext context, Request request) throws IOException, InterruptedException {
        Copy copy = reserve();
        try {
            copy.start(context, request);
            return copy;
        } catch (IOException | InterruptedException | RuntimeException failed) {
            copy.close();
            throw failed;
        }
    }

    private Copy reserve() throws IOException {
        for (int id = 0; id < MAX_COPIES; id++) {
            Copy copy = new Copy(id);
            if (open.putIfAbsent(id, copy) == null) {
                return copy;
            }
        }
        throw new IOException(
                "%d copies of a database are open on this machine; end one".formatted(MAX_COPIES));
    }

    /** Removes a copy, if it is open. */
    void close(int id) {
        Optional.ofNullable(open.get(id)).ifPresent(Copy::close);
    }
}
