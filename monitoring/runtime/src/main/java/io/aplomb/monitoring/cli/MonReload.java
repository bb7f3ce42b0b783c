package io.aplomb.monitoring.cli;

import io.aplomb.api.platform.ActionOutcome;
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
    ActionOutcome check(byte[] bytes) {
        return check(loader, bytes);
    }

    static ActionOutcome check(MonLoader loader, byte[] bytes) {
        try {
            MonLoader.Loaded loaded = loader.load(bytes);
            return new ActionOutcome(loaded.config().isPresent(), loaded.text());
        } catch (UsageException e) {
            return new ActionOutcome(false, String.valueOf(e.getMessage()));
        }
    }

    /** Reloads the file. Thread-safe; calls are serialized. */
    synchronized ActionOutcome reload() {
        try {
            MonLoader.Loaded loaded = loader.load();
            if (loaded.config().isEmpty()) {
                LOG.error("new configuration refused, the running one stays\n{}", loaded.text());
                return new ActionOutcome(false, loaded.text());
            }
            node.reload(loaded.config().get());
            LOG.info("configuration reloaded");
            return new ActionOutcome(
                    true,
                    loaded.findings().isEmpty() ? "the configuration is in force" : loaded.text());
        } catch (IOException | UsageException unreadable) {
            LOG.error("cannot reload: {}", unreadable.toString());
            return new ActionOutcome(false, unreadable.toString());
        }
    }
}
