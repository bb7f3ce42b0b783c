package io.aplomb.monitoring.cli;

import io.aplomb.api.platform.Outcome;
import io.aplomb.monitoring.cli.MonOptions.UsageException;
import io.aplomb.monitoring.node.MonitorNode;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reloads the running monitoring from its file. An invalid file changes nothing. */
final class MonReload {

    private static final Logger LOG = LoggerFactory.getLogger("aplomb.mon");

    private final MonLoader loader;
    private final MonitorNode node;

    MonReload(MonLoader loader, MonitorNode node) {
        this.loader = loader;
        this.node = node;
    }

    /** Validates a configuration without applying it. */
    Outcome check(byte[] octets) {
        try {
            MonLoader.Loaded loaded = loader.load(octets);
            return new Outcome(loaded.config().isPresent(), loaded.text());
        } catch (UsageException wrong) {
            return new Outcome(false, String.valueOf(wrong.getMessage()));
        }
    }

    /** Reloads the file. Thread-safe; calls are serialized. */
    synchronized Outcome reload() {
        try {
            MonLoader.Loaded loaded = loader.load();
            if (loaded.config().isEmpty()) {
                LOG.error("new configuration refused, the running one stays\n{}", loaded.text());
                return new Outcome(false, loaded.text());
            }
            node.become(loaded.config().get());
            LOG.info("configuration reloaded");
            return new Outcome(
                    true,
                    loaded.findings().isEmpty() ? "the configuration is in force" : loaded.text());
        } catch (IOException | UsageException unreadable) {
            LOG.error("cannot reload: {}", unreadable.toString());
            return new Outcome(false, unreadable.toString());
        }
    }
}
