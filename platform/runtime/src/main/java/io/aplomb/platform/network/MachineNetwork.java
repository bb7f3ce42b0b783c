package io.aplomb.platform.network;

import io.aplomb.base.net.InternalPort;
import io.aplomb.host.file.AtomicFile;
import io.aplomb.host.process.StateDirectory;
import io.aplomb.host.rpc.Json;
import io.aplomb.host.time.Loop;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The firewall and the tunnel of this machine. Their settings are kept in the state directory, so
 * that they are in place at a boot before the cluster has a majority. Not thread-safe.
 */
final class MachineNetwork {
    private final Path file;
    private final FirewallTable table;
    private final Tunnel tunnel;
    private @Nullable Settings saved;

    /**
     * The settings of one machine.
     *
     * @param ports the internal ports, which the doctor also reads, for the administrator's own
     *     firewall
     */
    record Settings(boolean firewall, List<InternalPort> ports, Optional<Tunnel.Settings> tunnel) {
        static final Settings NONE = new Settings(false, List.of(), Optional.empty());
    }

    MachineNetwork(StateDirectory state, String device) {
        this.file = state.network();
        this.table = new FirewallTable(device);
        this.tunnel = new Tunnel(device, state.path().resolve("tunnel.key"));
    }

    Tunnel tunnel() {
        return tunnel;
    }

    /** Returns the settings that were last saved, also by an earlier daemon. */
    Settings saved() throws IOException {
        if (saved == null) {
            saved =
                    Files.notExists(file)
                            ? Settings.NONE
                            : Json.read(Files.readString(file), Settings.class);
        }
        return saved;
    }

    /**
     * Makes the kernel match the settings, and saves them. A part that fails does not prevent the
     * others.
     */
    void enforce(Settings settings) throws IOException, InterruptedException {
        List<String> problems = new ArrayList<>();
        attempt(
                "the internal ports are not closed",
                () ->
                        table.enforce(
                                settings.firewall() ? settings.ports() : List.of(),
                                settings.tunnel().map(Tunnel.Settings::routed).orElse(List.of())),
                problems);
        attempt(
                "the WireGuard tunnel has failed",
                () -> {
                    if (settings.tunnel().isPresent()) {
                        tunnel.enforce(settings.tunnel().get());
                    } else {
                        tunnel.remove();
                    }
                },
                problems);
        attempt("the firewall is not saved for the next boot", () -> save(settings), problems);
        if (!problems.isEmpty()) {
            throw new IOException(String.join("; ", problems));
        }
    }

    private static void attempt(String consequence, Loop.Task task, List<String> problems)
            throws InterruptedException {
        try {
            task.run();
        } catch (IOException failed) {
            problems.add(consequence + ": " + failed.getMessage());
        }
    }

    private void save(Settings settings) throws IOException {
        if (settings.equals(saved)) {
            return;
        }
        if (settings.equals(Settings.NONE)) {
            Files.deleteIfExists(file);
        } else {
            AtomicFile.writeSecret(file, Json.write(settings).getBytes(StandardCharsets.UTF_8));
        }
        saved = settings;
    }
}
