package io.aplomb.daemon.service;

import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.daemon.watchdog.VrrpSupervisor;
import io.aplomb.host.file.NamedFiles;
import io.aplomb.vip.cli.EmbeddedVrrp;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * The virtual IPs of keepalived.conf, which run in the watchdog process. The file is validated in
 * the daemon first, so that an invalid one costs that process nothing.
 *
 * @param hasNode returns whether a cluster node is running
 */
record VirtualIpComponent(
        VrrpSupervisor vrrp, BooleanSupplier hasNode, Map<String, String> environment)
        implements Component {
    @Override
    public ActionOutcome apply(Path file) throws IOException {
        ActionOutcome checked = EmbeddedVrrp.check(file, NamedFiles.read(file), environment);
        if (!checked.done()) {
            return checked;
        }
        ActionOutcome applied = vrrp.apply(file, hasNode);
        return applied.done() ? checked : applied;
    }

    @Override
    public boolean isRunning() {
        return vrrp.isRunning();
    }

    @Override
    public CompletableFuture<Void> ended() {
        return vrrp.ended();
    }

    @Override
    public void stop() throws IOException {
        vrrp.stop();
    }

    @Override
    public void detach() throws IOException {
        vrrp.detach();
    }
}
