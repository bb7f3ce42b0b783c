package io.aplomb.daemon.service;

import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.daemon.console.ConsoleOptions;
import io.aplomb.daemon.console.ConsoleServer;
import io.aplomb.daemon.platform.AplombPlatform;
import io.aplomb.host.file.NamedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The web console of console.conf, which runs inside the daemon. It is restarted only if its
 * settings or its certificate have changed, because that ends its sessions.
 */
final class ConsoleComponent implements Component {
    private static final Logger LOG = LoggerFactory.getLogger("aplomb.console");

    private final Map<String, String> environment;
    private final Supplier<AplombPlatform> platform;
    private volatile @Nullable Running running;

    /**
     * @param certificateMs when the certificate file was modified; 0 if there is none
     */
    private record Running(ConsoleOptions options, long certificateMs, ConsoleServer server) {}

    ConsoleComponent(Map<String, String> environment, Supplier<AplombPlatform> platform) {
        this.environment = environment;
        this.platform = platform;
    }

    @Override
    public ActionOutcome apply(Path file) throws IOException {
        ConsoleOptions options = ConsoleFile.read(file, NamedFiles.read(file));
        long certificateMs =
                options.certificate().isEmpty()
                        ? 0
                        : Files.getLastModifiedTime(options.certificate().get()).toMillis();
        Running before = running;
        if (before != null
                && before.options().equals(options)
                && before.certificateMs() == certificateMs) {
            return new ActionOutcome(true, "");
        }
        ConsoleServer.Prepared prepared = ConsoleServer.prepare(options, environment);
        if (before != null && before.options().address().getPort() == options.address().getPort()) {
            stop();
        }
        ConsoleServer server = prepared.start(platform.get());
        try {
            stop();
        } finally {
            running = new Running(options, certificateMs, server);
        }
        server.notices().forEach(notice -> LOG.info("{}", notice));
        return new ActionOutcome(true, "");
    }

    @Override
    public boolean isRunning() {
        return running != null;
    }

    @Override
    public void stop() throws IOException {
        Running before = running;
        running = null;
        if (before != null) {
            before.server().close();
        }
    }
}
