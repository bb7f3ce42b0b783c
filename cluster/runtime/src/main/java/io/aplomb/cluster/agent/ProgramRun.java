package io.aplomb.cluster.agent;

import io.aplomb.cluster.agent.AgentResult.Output;
import io.aplomb.cluster.controller.OperationResult.Status;
import io.aplomb.host.process.ProcessRunner;
import io.aplomb.linux.ChildProcess.Command;
import io.aplomb.linux.ChildProcess.Termination;
import io.aplomb.linux.SystemCallException;
import java.util.Optional;

/** Runs a program as a resource agent and translates its termination into an OCF result. */
final class ProgramRun {

    /**
     * Number of trailing bytes kept of each output stream. More output usually indicates a loop.
     */
    static final int KEPT_BYTES = 64 * 1024;

    private static final int EACCES = 13;

    private ProgramRun() {}

    /**
     * Runs a program as an agent. A failure to start it, or death by signal, is returned as a
     * result too.
     */
    static AgentResult runAsAgent(Command command, Interruption interruption) {
        ProcessRunner.Result ended;
        try {
            ended = ProcessRunner.runSupervised(command, interruption, KEPT_BYTES);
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
        Output output = new Output(ended.output(), ended.errors());
        return switch (ended.termination().orElseThrow()) {
            case Termination.Exited(int status) ->
                    new AgentResult(
                            status, Status.DONE, exitReason(ended.errors()).orElse(""), output);
            case Termination.Signalled(int signal) ->
                    new AgentResult(
                            Ocf.GENERIC_ERROR,
                            Status.ERROR,
                            "Process interrupted by signal " + signal,
                            output);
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
