package io.aplomb.balancer.service;

import io.aplomb.balancer.admin.MasterControl;
import io.aplomb.balancer.engine.ServerStartException;
import io.aplomb.balancer.model.GlobalSettings;
import io.aplomb.balancer.service.cli.ProxyProgram;
import io.aplomb.balancer.service.cli.ProxyProgram.Notice;
import io.aplomb.balancer.service.cli.ProxyProgram.Reload;
import io.aplomb.balancer.service.cli.ProxyProgram.Setup;
import io.aplomb.balancer.service.cli.ProxyProgram.Severity;
import io.aplomb.balancer.service.cli.ProxyProgram.StartException;
import io.aplomb.balancer.transport.InheritedSockets;
import io.aplomb.host.control.ControlSocket;
import io.aplomb.host.control.ProcessRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A stand-alone proxy that serves in the process that the user started. */
final class InProcessProxy implements ProxyProgram.Running, ManagedProxy.ConfigSet {
    private final ProxyInstance proxy;
    private final ControlSocket controlSocket;
    private final ProgramSupervisor programs;
    private volatile int exitStatus;

    InProcessProxy(Setup setup, ProxyInstance proxy) {
        this.proxy = proxy;
        this.programs = new ProgramSupervisor(setup.directory(), this::programFailed);
        ProcessRegistry.register(setup.environment(), "proxy", setup.files());
        this.controlSocket =
                ControlSocket.open(
                        setup.environment(), "proxy", new ManagedProxy(proxy.server(), this));
    }

    @Override
    public List<Notice> finishStartup() throws StartException {
        GlobalSettings.ProcessSettings process = proxy.config().global().process();
        Optional<String> warning;
        try {
            warning =
                    ProxyInstance.dropPrivileges(
                            proxy.config().nginx() == null
                                    ? Confinement.identity(process)
                                    : Confinement.identity(
                                            process, Confinement.standAloneUser(proxy.config())),
                            process.limits().dumpable());
        } catch (IOException refused) {
            throw new StartException(String.valueOf(refused.getMessage()), refused);
        }
        List<String> problems = startPrograms();
        if (!problems.isEmpty()) {
            throw new StartException(String.join("\n", problems));
        }
        return warning.map(text -> new Notice(Severity.WARNING, text)).stream().toList();
    }

    private List<String> startPrograms() {
        return programs.apply(
                proxy.config().global().process().lifecycle(), proxy.config().environment());
    }

    private void programFailed(int status) {
        exitStatus = status;
        stop();
    }

    @Override
    public List<MasterControl.Child> programs() {
        return programs.list();
    }

    @Override
    public int exitStatus() {
        return exitStatus;
    }

    @Override
    public void listenForMaster(String bind, MasterControl control) throws StartException {
        try {
            proxy.server()
                    .listenForMaster(MasterSocket.read(bind), control, InheritedSockets.none());
        } catch (ServerStartException refused) {
            throw new StartException(String.valueOf(refused.getMessage()), refused);
        }
    }

    @Override
    public List<String> names() {
        return proxy.names();
    }

    @Override
    public synchronized Reload reload() {
        Reload result = proxy.reload();
        return result.applied() ? result.withWarnings(startPrograms()) : result;
    }

    @Override
    public Reload check(Path file, byte[] content) {
        return proxy.check(file, content);
    }

    @Override
    public void accept(boolean enabled) {
        proxy.accept(enabled);
    }

    @Override
    public void drain() {
        programs.drain();
        proxy.drain();
    }

    @Override
    public void stop() {
        controlSocket.close();
        programs.stop();
        proxy.stop();
    }

    @Override
    public void awaitEnd() throws InterruptedException {
        proxy.awaitEnd();
        programs.stop();
        controlSocket.close();
    }

    @Override
    public void reopenLogs() {
        proxy.reopenLogs();
    }

    @Override
    public List<Integer> copyListeningSockets() throws IOException {
        return proxy.server().engine().copyListeningSockets();
    }
}
