package io.aplomb.cluster.agent;

import io.aplomb.cluster.agent.AgentResult.Output;
import io.aplomb.cluster.controller.OperationResult.Status;
import io.aplomb.linux.ChildProcess;
import io.aplomb.linux.ChildProcess.Command;
import io.aplomb.linux.ChildProcess.Termination;
import io.aplomb.linux.Descriptors;
import io.aplomb.linux.Poller;
import io.aplomb.linux.SystemCallException;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Runs a program and captures its output. The run ends when the program itself exits, even if its
 * background processes keep the output open. If the run is aborted, the whole process group is
 * killed.
 */
final class ProgramRun {

    /**
     * Number of trailing bytes kept of each output stream. More output usually indicates a loop.
     */
    static final int KEPT_BYTES = 64 * 1024;

    private static final int READ_BYTES = 16 * 1024;
    private static final int EACCES = 13;

    private ProgramRun() {}

    /** Exit status and output of a finished run. */
    record Completion(Termination end, Output output) {

        /** Returns the exit status or, as shells do, 128 plus the signal number. */
        int status() {
            return switch (end) {
                case Termination.Exited(int status) -> status;
                case Termination.Signalled(int signal) -> 128 + signal;
            };
        }
    }

    /** Buffer for the tail of an output stream. */
    private static final class Tail {
        private final int fd;
        private final int keptBytes;
        private final ByteArrayOutputStream kept = new ByteArrayOutputStream();

        Tail(int fd, int keptBytes) {
            this.fd = fd;
            this.keptBytes = keptBytes;
        }

        /** Reads the available data, and returns false at the end of the stream. */
        boolean read() throws SystemCallException {
            try {
                byte[] more = Descriptors.read(fd, READ_BYTES);
                while (more.length > 0) {
                    keep(more);
                    more = Descriptors.read(fd, READ_BYTES);
                }
                return false;
            } catch (SystemCallException refused) {
                if (refused.errno() == SystemCallException.EAGAIN) {
                    return true;
                }
                throw refused;
            }
        }

        private void keep(byte[] more) {
            kept.writeBytes(more);
            if (kept.size() > 2 * keptBytes) {
                byte[] all = kept.toByteArray();
                kept.reset();
                kept.writeBytes(Arrays.copyOfRange(all, all.length - keptBytes, all.length));
            }
        }

        String text() {
            byte[] all = kept.toByteArray();
            int from = Math.max(0, all.length - keptBytes);
            return new String(all, from, all.length - from, StandardCharsets.UTF_8);
        }
    }

    /**
     * Runs a program and waits for it to exit.
     *
     * @param keptBytes the number of trailing bytes to keep of each output stream
     * @throws SystemCallException if the program cannot be started
     */
    static Completion run(Command command, Interruption interruption, int keptBytes)
            throws SystemCallException {
        try (Poller poller = Poller.open();
                ChildProcess child = ChildProcess.start(command)) {
            interruption.attachProcess(child);
            try {
                Tail output = new Tail(child.outputFd(), keptBytes);
                Tail error = new Tail(child.errorFd(), keptBytes);
                readUntilExit(poller, child, List.of(output, error));
                if (interruption.isAbortRequested()) {
                    boolean _ = child.signal(ChildProcess.SIGKILL);
                }
                Termination end = child.reap().orElseThrow();
                boolean _ = output.read();
                boolean _ = error.read();
                return new Completion(end, new Output(output.text(), error.text()));
            } finally {
                interruption.detachProcess();
            }
        }
    }

    /** Reads the output until the program exits. */
    private static void readUntilExit(Poller poller, ChildProcess child, List<Tail> tails)
            throws SystemCallException {
        List<Tail> open = new ArrayList<>(tails);
        while (true) {
            List<Integer> awaited = new ArrayList<>();
            awaited.add(child.processFd());
            open.forEach(tail -> awaited.add(tail.fd));
            List<Integer> ready = poller.await(awaited, -1);
            if (ready.contains(child.processFd())) {
                return;
            }
            for (Tail tail : List.copyOf(open)) {
                if (ready.contains(tail.fd) && !tail.read()) {
                    open.remove(tail);
                }
            }
        }
    }

    /**
     * Runs a program as an agent. A failure to start it, or death by signal, is returned as a
     * result too.
     */
    static AgentResult runAsAgent(Command command, Interruption interruption) {
        Completion ended;
        try {
            ended = run(command, interruption, KEPT_BYTES);
        } catch (SystemCallException refused) {
            return switch (refused.errno()) {
                case SystemCallException.ENOENT ->
                        AgentResult.notInstalled(command.executable() + " does not exist");
                case EACCES ->
                        new AgentResult(
                                Ocf.INSUFFICIENT_PRIVILEGES,
                                Status.ERROR,
                                command.executable() + " is not executable",
                                Output.NONE);
                default -> AgentResult.failed(String.valueOf(refused.getMessage()));
            };
        }
        return switch (ended.end()) {
            case Termination.Exited(int status) ->
                    new AgentResult(
                            status,
                            Status.DONE,
                            exitReason(ended.output().error()).orElse(""),
                            ended.output());
            case Termination.Signalled(int signal) ->
                    new AgentResult(
                            Ocf.GENERIC_ERROR,
                            Status.ERROR,
                            "Process interrupted by signal " + signal,
                            ended.output());
        };
    }

    /**
     * Extracts the exit reason, which follows the last occurrence of the prefix (OCF API 1.1, as
     * Pacemaker implements it).
     */
    static Optional<String> exitReason(String error) {
        int at = error.lastIndexOf(OcfEnvironment.EXIT_REASON_PREFIX);
        if (at < 0) {
            return Optional.empty();
        }
        String rest = error.substring(at + OcfEnvironment.EXIT_REASON_PREFIX.length());
        String line = rest.lines().findFirst().orElse("").strip();
        return Optional.of(line.substring(0, Math.min(line.length(), EXIT_REASON_CHARACTERS)));
    }

    /** Maximum length of an exit reason, the same as in Pacemaker. */
    private static final int EXIT_REASON_CHARACTERS = 128;
}
