package io.aplomb.daemon.lvs;

import io.aplomb.balancer.service.cli.ProxyProgram;
import io.aplomb.balancer.service.cli.ProxyProgram.Loaded;
import io.aplomb.balancer.service.cli.ProxyProgram.Notice;
import io.aplomb.balancer.service.cli.ProxyProgram.Running;
import io.aplomb.balancer.service.cli.ProxyProgram.Setup;
import io.aplomb.balancer.service.cli.ProxyProgram.StartException;
import io.aplomb.vip.virtualserver.ServerTables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Implementation of virtual servers by an in-process TCP proxy ({@code --lvs-fallback proxy}). Each
 * change of servers reloads the proxy, which keeps its connections and stick tables.
 */
public final class ProxyTables implements ServerTables {

    private final ProxyProgram program;
    private final Map<String, String> environment;
    private @Nullable Path file;
    private @Nullable Running running;
    private String text = "";

    public ProxyTables(ProxyProgram program, Map<String, String> environment) {
        this.program = program;
        this.environment = Map.copyOf(environment);
    }

    @Override
    public void serve(List<Served> all) throws IOException {
        String wanted = ProxyText.of(all);
        if (wanted.equals(text)) {
            return;
        }
        Path written = file == null ? Files.createTempFile("aplomb-layer4-", ".cfg") : file;
        file = written;
        Files.writeString(written, wanted);
        Running proxy = running;
        if (proxy == null) {
            running = start(written);
        } else {
            ProxyProgram.Reload reload = proxy.reload();
            if (!reload.applied()) {
                throw new IOException("the proxy: " + joinNotices(reload.notices()));
            }
        }
        text = wanted;
    }

    private Running start(Path written) throws IOException {
        Loaded loaded =
                program.load(
                        new Setup(
                                List.of(written),
                                Path.of("/"),
                                environment,
                                OptionalInt.empty(),
                                OptionalInt.empty(),
                                OptionalInt.empty(),
                                Optional.empty(),
                                false,
                                List.of(),
                                true,
                                List.of(),
                                Optional.empty()));
        if (!loaded.valid()) {
            throw new IOException("the proxy: " + joinNotices(loaded.notices()));
        }
        try {
            return loaded.start();
        } catch (StartException e) {
            throw new IOException("the proxy: " + e.getMessage(), e);
        }
    }

    private static String joinNotices(List<Notice> notices) {
        return notices.stream().map(Notice::text).collect(Collectors.joining("; "));
    }

    @Override
    public void clear(List<ServerTables> successors) throws IOException {
        if (successors.contains(this)) {
            return;
        }
        Running proxy = running;
        if (proxy != null) {
            proxy.stop();
        }
        running = null;
        text = "";
        if (file != null) {
            Files.deleteIfExists(file);
        }
        file = null;
    }

    /** Does nothing, because {@link #clear} has released everything. */
    @Override
    public void close() {}
}
