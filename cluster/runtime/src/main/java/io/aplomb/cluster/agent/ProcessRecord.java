package io.aplomb.cluster.agent;

import io.aplomb.host.file.AtomicFile;
import io.aplomb.host.file.AtomicFile.Mode;
import io.aplomb.host.file.AtomicFile.Option;
import io.aplomb.linux.ProcessStatus;
import io.aplomb.linux.ProcessTable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * File that identifies a resource's process by two lines: its PID and its start time. It lets a
 * restarted daemon find the process without confusing it with another that reuses the PID.
 */
final class ProcessRecord {

    private final Path file;

    ProcessRecord(AgentPaths paths, String resource) {
        this.file = paths.run().resolve("aplomb-process").resolve(resource + ".pid");
    }

    Path file() {
        return file;
    }

    /** Returns the recorded process if it is still running. */
    Optional<ProcessStatus> running() {
        try {
            List<String> lines = Files.readAllLines(file);
            if (lines.size() < 2) {
                return Optional.empty();
            }
            long startTicks = Long.parseLong(lines.get(1));
            return ProcessTable.running(Integer.parseInt(lines.getFirst()))
                    .filter(now -> now.startTicks() == startTicks);
        } catch (IOException | NumberFormatException unreadable) {
            return Optional.empty();
        }
    }

    void write(ProcessStatus process) throws IOException {
        Files.createDirectories(file.getParent());
        String text = process.pid() + "\n" + process.startTicks() + "\n";
        AtomicFile.write(file, text.getBytes(StandardCharsets.UTF_8), Mode.DEFAULT, Option.NO_SYNC);
    }

    void delete() throws IOException {
        boolean _ = Files.deleteIfExists(file);
    }
}
