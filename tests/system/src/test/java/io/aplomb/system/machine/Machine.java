package io.aplomb.system.machine;

import io.aplomb.lab.machine.LabMachine;
import io.aplomb.lab.machine.ProgramResult;
import io.aplomb.lab.net.BridgeNetworks;
import io.aplomb.testkit.RequiredPrivileges;
import io.aplomb.testkit.RequiredTool;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * Standalone lab machine, not connected to any network. It has only the addresses it is given, its
 * {@code /etc} can hold additional files, and its processes die with it.
 *
 * <p>Requires root; otherwise the test is skipped. Not thread-safe.
 */
public final class Machine implements Closeable {
    private final BridgeNetworks none;
    private final LabMachine machine;

    private Machine(BridgeNetworks none, LabMachine machine) {
        this.none = none;
        this.machine = machine;
    }

    /**
     * Starts a machine.
     *
     * @param directory the test's directory; the files in its {@code etc} appear in the machine's
     *     {@code /etc}
     * @param addresses the machine's IPv4 addresses
     */
    public static Machine start(Path directory, Collection<String> addresses) throws IOException {
        RequiredPrivileges.root();
        for (String tool : List.of("ip", "nsenter", "unshare")) {
            RequiredTool.path(tool);
        }
        BridgeNetworks none = BridgeNetworks.create(0);
        LabMachine machine =
                new LabMachine(
                        "machine",
                        1,
                        directory.resolve("machine"),
                        List.of(directory),
                        none,
                        List.of());
        machine.boot();
        Machine started = new Machine(none, machine);
        for (String address : addresses) {
            machine.runChecked("ip", "address", "add", address + "/32", "dev", "lo");
        }
        machine.runChecked("mkdir", "-p", "/run/haproxy", "/var/lib/haproxy");
        return started;
    }

    /** Runs a task whose sockets belong to the machine's network namespace. */
    public <T> T inside(Callable<T> work) {
        try {
            return machine.call(work);
        } catch (IOException failure) {
            throw new AssertionError("inside the machine", failure);
        }
    }

    /** Runs a program until it exits. Its child processes keep running in the machine. */
    public ProgramResult run(List<String> program) throws IOException {
        return machine.run(program);
    }

    /** Returns the PID of the machine's init process. */
    public long init() {
        return machine.init();
    }

    /** Returns the path through which this process can access a file of the machine. */
    public Path file(String path) {
        return Path.of("/proc/" + machine.init() + "/root" + path);
    }

    @Override
    public void close() throws IOException {
        machine.terminate();
        none.close();
    }
}
