package io.aplomb.storage.rsync;

import io.aplomb.cluster.agent.AgentPaths;
import io.aplomb.host.rpc.Json;
import io.aplomb.host.rpc.Operation;
import io.aplomb.host.rpc.Operation.Empty;
import io.aplomb.linux.ProcessTable;
import io.aplomb.storage.program.Program;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The source's side of a run: a read-only rsync daemon for one connection, confined to the
 * directory by chroot (rsyncd.conf(5)). The peer cannot choose its command line.
 */
public final class RsyncServer {

    /** The request that opens the stream of a run. */
    public static final Operation<RunRequest, Empty> RUN =
            Operation.of("mirrors.run", RunRequest.class);

    static final String MODULE = "files";

    /** Seconds without traffic. Checksums of large files cause long pauses. */
    static final int TIMEOUT_S = 900;

    private static final Logger LOG = LoggerFactory.getLogger(RsyncServer.class);
    private static final String CONFIGURATION = "-aplomb-mirror.conf";

    private RsyncServer() {}

    /**
     * The request of a target to its source.
     *
     * @param attempt that of the switchover for which it is the final run, or 0
     * @param base if present, only the changes since then are copied
     */
    public record RunRequest(String mirror, long attempt, Optional<String> base) {}

    /**
     * The first message of a stream, from the source.
     *
     * @param epoch the epoch that the source knows
     * @param problem why it does not serve, or empty if rsync's protocol follows
     */
    public record Greeting(long epoch, String problem) {

        public void send(Socket socket) throws IOException {
            new DataOutputStream(socket.getOutputStream()).writeUTF(Json.write(this));
        }

        public static Greeting receive(Socket socket) throws IOException {
            return Json.read(
                    new DataInputStream(socket.getInputStream()).readUTF(), Greeting.class);
        }
    }

    /**
     * Serves a directory through a view of it until the peer has finished, with a configuration
     * file in staging.
     */
    public static void serve(Socket socket, Path directory, TreeView view, Path staging)
            throws IOException, InterruptedException {
        AgentPaths paths = view.paths();
        String text =
                """
                log file = /dev/null
                reverse lookup = no
                [%s]
                path = %s
                read only = yes
                use chroot = yes
                uid = 0
                gid = 0
                numeric ids = yes
                munge symlinks = no
                timeout = %d
                """
                        .formatted(MODULE, view.path(), TIMEOUT_S);
        Path file = Files.writeString(Files.createTempFile(staging, "", CONFIGURATION), text);
        // The descriptor keeps the directory's own mount busy, so that whoever unmounts the file
        // system finds rsync. The view alone would let that succeed while the disk is in use.
        List<String> command =
                List.of(
                        "/bin/sh",
                        "-c",
                        "exec \"$@\" 9<\"$0\"",
                        directory.toString(),
                        RsyncClient.program(paths),
                        "--server",
                        "--daemon",
                        "--config=" + file,
                        ".");
        try (Tunnel tunnel = new Tunnel(socket, command, paths)) {
            tunnel.await(line -> LOG.debug("{}", line));
        } finally {
            Files.delete(file);
        }
    }

    /** Returns whether the process is an rsync daemon that this class has started. */
    public static boolean isServer(int pid) {
        return Program.isOwn(pid)
                && ProcessTable.find(pid).stream()
                        .flatMap(process -> process.commandLine().stream())
                        .anyMatch(argument -> argument.endsWith(CONFIGURATION));
    }
}
