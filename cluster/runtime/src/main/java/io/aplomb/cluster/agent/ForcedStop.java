package io.aplomb.cluster.agent;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The mark that a stop of a resource's program has needed SIGKILL. Thread-safe. */
public record ForcedStop(AgentPaths paths, String resource) {
    private static final Logger LOG = LoggerFactory.getLogger(ForcedStop.class);

    private Path file() {
        return paths.run().resolve("aplomb-process").resolve(resource + ".killed");
    }

    /** Sets the mark. A failure is only logged, because a failed stop gets the node fenced. */
    void mark() {
        try {
            Files.writeString(file(), "");
        } catch (IOException failed) {
            LOG.warn("{}: cannot record the forced stop: {}", resource, failed.getMessage());
        }
    }

    /** Removes the mark, and returns whether it was set. */
    public boolean consume() throws IOException {
        return Files.deleteIfExists(file());
    }
}
