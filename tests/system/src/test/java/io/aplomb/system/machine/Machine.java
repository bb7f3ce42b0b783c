package io.aplomb.system.machine;

import io.aplomb.lab.machine.LabMachine;
import io.aplomb.lab.machine.Outcome;
import io.aplomb.lab.net.Cables;
import io.aplomb.testkit.RequiredRights;
import io.aplomb.testkit.RequiredTool;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * A machine of a lab by itself, on no cable: its network has only the addresses it is given, its
 * {@code /etc} can hold more files than the real one, and its processes die with it.
 *
 * <p>Needs root; elsewhere the test is skipped. One test thread drives it.
 */
public final class Machine implements Closeable {
    private final Cables none;
    private final LabMachine machine;

    private Machine(Cables none, LabMachine machine) {
        this.none = none;
        this.machine = machine;
    }

    /**
     * Starts one.
     *
     * @param folder of the test; what lies in its {@code etc} appears in the machine's {@code /etc}
     * @param addresses of IP version 4 that are the machine's own
     */
    public static Machine start(Path folder, Collection<String> addresses) throws IOException {
        RequiredRights.root();
        for (String tool : List.of("ip", "nsenter", "unshare")) {
            var _ = RequiredTool.path(tool);
        }
        Cables none = Cables.lay(0);
        LabMachine machine =
                new LabMachine(
                        "machine", 1, folder.resolve("machine"), List.of(folder), none, List.of());
        machine.boot();
        Machine started = new Machine(none, machine);
        for (String address : addresses) {
            String _ = machine.must("ip", "address", "add", address + "/32", "dev", "lo");
        }
        String _ = machine.must("mkdir", "-p", "/run/haproxy", "/var/lib/haproxy");
        return started;
    }

    /** Runs something whose sockets are the machine's. */
    public <T> T inside(Callable<T> work) {
        try {
            return machine.call(work);
        } catch (IOException failure) {
            throw new AssertionError("inside the machine", failure);
        }
    }

    /** Runs a program to its end; children it leaves behind go on in the machine. */
    public Outcome run(List<String> program) throws IOException {
        return machine.run(program);
    }

    /** Its first process. */
    public long init() {
        return machine.init();
    }

    /** A file of the machine, as this process reaches it. */
    public Path file(String path) {
        return Path.of("/proc/" + machine.init() + "/root" + path);
    }

    @Override
    public void close() throws IOException {
        machine.end();
        none.close();
    }
}
