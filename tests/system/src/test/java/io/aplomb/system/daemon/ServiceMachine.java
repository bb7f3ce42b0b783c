package io.aplomb.system.daemon;

import io.aplomb.lab.machine.LabProcess;
import io.aplomb.lab.machine.Signal;
import io.aplomb.system.Launcher;
import io.aplomb.system.vip.Lan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A machine of a {@link Lan} that runs {@code aplomb daemon} with the default directories. */
public final class ServiceMachine {
    private final Lan lan;
    private final int number;
    private final Path directory;
    private int starts;
    private @Nullable LabProcess daemon;

    /**
     * @param directory a directory that the machine shares with the test
     */
    public ServiceMachine(Lan lan, int number, Path directory) {
        this.lan = lan;
        this.number = number;
        this.directory = directory;
    }

    /** Writes a file of the configuration directory. */
    public void write(String name, String content) throws IOException {
        Path copy = Files.writeString(directory.resolve(number + "-" + name), content);
        lan.run(number, "install", "-D", "-m", "644", copy.toString(), "/etc/aplomb/" + name);
    }

    /** Starts the daemon, and waits until it has read its configuration directory. */
    public void start() throws Exception {
        start(Launcher.built().toString(), "daemon");
    }

    /** Like {@link #start()}, with another command. */
    public void start(String... command) throws Exception {
        daemon = lan.start(number, "daemon" + ++starts, command);
        awaitLog("the daemon is ready", 1);
    }

    public LabProcess daemon() {
        return Objects.requireNonNull(daemon);
    }

    /** Sends SIGHUP, and waits until the daemon has read its configuration directory again. */
    public void reload() throws Exception {
        long before = countLogLines("the daemon is ready");
        daemon().signal(Signal.HUP);
        awaitLog("the daemon is ready", before + 1);
    }

    /** Sends a signal, and waits until the daemon has exited successfully. */
    public void exit(Signal signal) throws Exception {
        daemon().signal(signal);
        lan.awaitExit(daemon(), 0);
    }

    public void awaitLog(String text, long lines) throws Exception {
        lan.await("machine %d logs %s".formatted(number, text), () -> countLogLines(text) >= lines);
    }

    private long countLogLines(String text) throws IOException {
        return daemon().log().lines().filter(line -> line.contains(text)).count();
    }

    /** Runs a shell command that must succeed, and returns its output. */
    public String run(String command) throws IOException {
        return lan.run(number, "sh", "-c", command);
    }

    /** Runs a shell command that may fail, and returns its standard output. */
    public String output(String command) throws IOException {
        return lan.output(number, "sh", "-c", command);
    }

    /** Returns the PIDs of the watchdog processes. */
    public List<String> watchdogs() throws IOException {
        return output("pgrep -f 'daemon.watchdog.[W]atchdogMain'").lines().toList();
    }

    /** Starts recording the changes of the machine's addresses. */
    public LabProcess monitorAddresses() throws Exception {
        LabProcess monitor = lan.start(number, "addresses", "ip", "-o", "monitor", "address");
        lan.await(
                "ip monitor listens",
                () -> {
                    run("ip address replace 127.9.9.9/32 dev lo");
                    return monitor.log().contains("127.9.9.9");
                });
        return monitor;
    }
}
