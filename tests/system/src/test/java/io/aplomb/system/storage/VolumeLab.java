package io.aplomb.system.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.api.platform.VolumeStatus;
import io.aplomb.api.platform.VolumeStatus.CopyState;
import io.aplomb.api.platform.VolumeStatus.VolumeState;
import io.aplomb.host.rpc.Json;
import io.aplomb.lab.machine.LabMachine;
import io.aplomb.lab.machine.ProgramResult;
import io.aplomb.system.cluster.lab.AdminSocket;
import io.aplomb.system.cluster.lab.AdminSocket.Result;
import io.aplomb.system.cluster.lab.ClusterLab;
import io.aplomb.system.cluster.lab.HookReceiver;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.RequiredTool;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A cluster of the file servers fs1 and fs2 and a witness, on the default settings. Each server has
 * a disk of its own on {@link #DISK}. Not thread-safe.
 */
public final class VolumeLab implements AutoCloseable {
    public static final String DISK = "/srv/disk";
    public static final String MOUNT = "/srv/files";

    /** The brick that {@link #CREATE} makes on each server. */
    public static final String BRICK = DISK + "/files/brick";

    /** The command that creates the volume {@code files}, and mounts it on both servers. */
    public static final String CREATE =
            "create files --machines fs1,fs2 --disk %s --mount %s --on fs1,fs2"
                    .formatted(DISK, MOUNT);

    private static final Duration WAIT_LIMIT = Duration.ofSeconds(180);
    private static final Duration COMMAND_LIMIT = Duration.ofMinutes(5);
    private static final int POLL_MS = 300;
    private static final int HOOK_PORT = 8080;

    private final ClusterLab lab;
    private final HookReceiver hooks;
    private @Nullable FileChecker checker;

    private VolumeLab(ClusterLab lab) throws IOException {
        this.lab = lab;
        this.hooks = lab.receiveWebhooks(HOOK_PORT);
    }

    /** Forms the cluster, without a volume. Spare machines run a daemon, but are not members. */
    public static VolumeLab boot(Path directory, Path aplomb, String... spare) throws Exception {
        List.of("glusterd", "mount.glusterfs", "mkfs.ext4").forEach(RequiredTool::path);
        ClusterLab cluster =
                ClusterLab.boot(
                        directory,
                        aplomb,
                        Stream.concat(Stream.of("fs1", "fs2", "witness"), Stream.of(spare))
                                .toList(),
                        List.of("192.168.1."));
        VolumeLab lab = new VolumeLab(cluster);
        try {
            cluster.startDaemons(cluster.machines());
            lab.pcs("cluster setup files fs1 addr=192.168.1.11 fs2 addr=192.168.1.12");
            lab.pcs("cluster start --all --wait=240");
            lab.pcs("quorum witness add witness addr=192.168.1.13");
            lab.pcs("cluster enable --all");
            lab.pcs("alert create path=aplomb:webhook id=hook");
            lab.pcs("alert recipient add hook value=http://192.168.1.200:%d/".formatted(HOOK_PORT));
            lab.mountDisk("fs1", DISK);
            lab.mountDisk("fs2", DISK);
            lab.await(
                    "the witness is online",
                    () ->
                            !lab.tryVolume("create x --machines fs1,fs2 --disk /absent")
                                    .text()
                                    .contains("offline"));
            return lab;
        } catch (Exception | AssertionError failure) {
            lab.close();
            throw failure;
        }
    }

    public ClusterLab cluster() {
        return lab;
    }

    /**
     * Mounts a machine's disk for a directory, after formatting it the first time. The inodes have
     * room for Gluster's attributes, as its manual recommends.
     */
    public void mountDisk(String machine, String directory) throws IOException {
        String image =
                lab.machine(machine).directory() + "/" + directory.replace('/', '-') + ".img";
        sh(
                machine,
                "[ -e %1$s ] || mkfs.ext4 -q -m0 -I 1024 %1$s 256M; mkdir -p %2$s; mount -o loop %1$s %2$s"
                        .formatted(image, directory));
    }

    /**
     * Gives a server a new, empty {@link #DISK} while its brick runs, and follows the advice of the
     * status.
     */
    public void replaceDisk(String machine, String name) throws Exception {
        sh(
                machine,
                "umount -l %s; rm %s/%s.img"
                        .formatted(DISK, lab.machine(machine).directory(), DISK.replace('/', '-')));
        mountDisk(machine, DISK);
        Matcher advice =
                Pattern.compile("new one, then run: aplomb volume (.*)")
                        .matcher(volume("status " + name));
        assertThat(advice.find()).as(this::details).isTrue();
        assertThat(volume(advice.group(1))).doesNotContain("no-disk", "local users can enter");
    }

    /** Returns all that the daemons have logged. The witness heals too, for its arbiter. */
    public String daemonLogs() throws IOException {
        return sh(
                "fs1",
                lab.machines().stream()
                        .map(machine -> machine.directory() + "/*.log")
                        .collect(Collectors.joining(" ", "cat ", "")));
    }

    /** Returns the TCP port of a machine's brick of a volume. */
    public String brickPort(String machine, String volume) throws IOException {
        return sh(
                        machine,
                        "tr '\\0' '\\n' </proc/$(cat /run/gluster/vols/%s/*.pid)/cmdline | grep -A1 -x -- --brick-port | tail -1"
                                .formatted(volume))
                .strip();
    }

    /** Runs a script that must succeed, and returns its output. */
    public String sh(String machine, String script) throws IOException {
        return lab.machine(machine).runChecked("sh", "-ec", script);
    }

    /** Runs a script that may fail. */
    public ProgramResult trySh(String machine, String script) throws IOException {
        return lab.machine(machine).run("sh", "-ec", script);
    }

    /** Runs {@code aplomb volume}, requires it to succeed, and returns all that it has printed. */
    public String volume(String arguments) throws IOException {
        Result result = tryVolume(arguments);
        assertThat(result.exitCode())
                .as(() -> "volume %s: %s%n%s".formatted(arguments, result.text(), details()))
                .isZero();
        return result.text();
    }

    /** Runs a pcs command that must succeed. */
    public void pcs(String line) throws IOException {
        Result result = ask("pcs " + line);
        assertThat(result.exitCode()).as(() -> line + ": " + result.text() + lab.logs()).isZero();
    }

    /** Runs {@code aplomb volume}. */
    public Result tryVolume(String arguments) throws IOException {
        return ask("volume " + arguments);
    }

    /** Runs a program of the daemon, on the first machine that is on. */
    public Result ask(String line) throws IOException {
        LabMachine machine =
                lab.machines().stream().filter(LabMachine::isOn).findFirst().orElseThrow();
        return AdminSocket.of(machine).within(COMMAND_LIMIT).ask(line.split(" "));
    }

    /** Waits until the status of a volume meets a condition. */
    public void awaitStatus(String name, String description, Predicate<VolumeStatus> condition)
            throws Exception {
        await(
                description,
                () -> {
                    try {
                        Result result = tryVolume("status %s --json".formatted(name));
                        return result.succeeded()
                                && condition.test(Json.read(result.output(), VolumeStatus.class));
                    } catch (IOException _) {
                        return false; // the daemon is starting
                    }
                });
    }

    /** Waits until the first brick of a node in the volume {@code files} has a state. */
    public void awaitBrick(String node, CopyState state) throws Exception {
        awaitStatus(
                "files",
                "the brick of %s is %s".formatted(node, state),
                status ->
                        status.bricks().stream()
                                .anyMatch(
                                        each -> each.node().equals(node) && each.state() == state));
    }

    /** Waits until an alert has been delivered that contains all of some texts. */
    public void awaitAlert(String... texts) throws Exception {
        await(
                "an alert says " + List.of(texts),
                () ->
                        hooks.bodies().stream()
                                .anyMatch(body -> Stream.of(texts).allMatch(body::contains)));
    }

    public void await(String description, Polling.Probe condition) throws Exception {
        Polling.await(description, WAIT_LIMIT, POLL_MS, condition, this::details);
    }

    /** Sends a signal, such as {@code KILL}, to a machine's bricks of a volume. */
    public void signalBrick(String machine, String volume, String signal) throws IOException {
        sh(machine, "kill -%s $(cat /run/gluster/vols/%s/*.pid)".formatted(signal, volume));
    }

    /** Starts to write into the volume {@code files} from both servers. */
    public FileChecker startWriters() {
        FileChecker started =
                new FileChecker(
                        MOUNT,
                        Map.of(
                                "fs1",
                                script -> sh("fs1", script),
                                "fs2",
                                script -> sh("fs2", script)));
        checker = started;
        return started;
    }

    /** Waits until a write that a machine begins from now on is acknowledged. */
    public void awaitWrite(String machine) throws Exception {
        long sinceNs = System.nanoTime();
        await(
                machine + " writes",
                () -> Objects.requireNonNull(checker).writesSince(machine, sinceNs) > 0);
    }

    /** Waits until the volume is healthy and written to, and checks the files on both mounts. */
    public void awaitHealthy() throws Exception {
        awaitStatus(
                "files",
                "the volume is healthy and mounted",
                status -> status.state() == VolumeState.HEALTHY && status.mountedOn().size() == 2);
        for (String machine : List.of("fs1", "fs2")) {
            awaitWrite(machine);
            awaitFiles(machine, MOUNT);
        }
    }

    /**
     * Waits until some directories of a machine have all acknowledged files between them. Clients
     * cache sizes for a second, and a client that has not yet reconnected leaves one brick behind.
     */
    public void awaitFiles(String machine, String... directories) throws Exception {
        FileChecker files = Objects.requireNonNull(checker);
        await(
                "%s has every file in %s".formatted(machine, List.of(directories)),
                () -> files.lost(script -> sh(machine, script), List.of(directories)).isEmpty());
    }

    private String details() {
        try {
            return tryVolume("status").text()
                    + ask("pcs status").text()
                    + hooks.bodies()
                    + "\n"
                    + lab.logs();
        } catch (IOException failed) {
            return failed + "\n" + lab.logs();
        }
    }

    @Override
    public void close() throws IOException {
        if (checker != null) {
            checker.close();
        }
        hooks.close();
        lab.close();
    }
}
