package io.aplomb.balancer.upstream.check;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.aplomb.balancer.model.ConnectOptions;
import io.aplomb.balancer.model.EndpointSpec;
import io.aplomb.balancer.state.AgentTarget;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.balancer.transport.BlockingDialer;
import io.aplomb.balancer.upstream.health.AgentReply;
import io.aplomb.balancer.upstream.health.CheckResult;
import io.aplomb.balancer.upstream.health.CheckStatus;
import io.aplomb.balancer.upstream.health.ServerHealth;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One agent check, which connects, sends the {@code agent-send} string and reads one line (manual
 * 5.2, "agent-check"). Never uses TLS. Blocks, so it is meant for a virtual thread.
 *
 * @param connectTimeoutMs timeout for connecting
 * @param answerTimeoutMs timeout for the exchange after connecting
 */
record AgentCheck(
        EndpointSpec target,
        ConnectOptions route,
        @Nullable String send,
        long connectTimeoutMs,
        long answerTimeoutMs) {

    /** Maximum line length, equal to HAProxy's default buffer size. A longer reply is ignored. */
    private static final int MAX_LINE_BYTES = 16_384;

    private static final String EMPTY = "TCPCHK got an empty response at step 2";

    /**
     * Creates a check from the server's current agent settings, with the same timeouts as a health
     * check.
     */
    static AgentCheck of(ServerRuntime server, long interMs) {
        AgentTarget agent = server.agentTarget();
        CheckTimeouts times = CheckTimeouts.of(server, interMs, ServerHealth::agent);
        return new AgentCheck(
                CheckPlan.endpointFor(server, agent.address(), agent.port()),
                server.config().connect().forProbe(false),
                agent.send(),
                times.connectMs(),
                times.answerMs());
    }

    /**
     * Runs the check.
     *
     * @param onResult receives the result before the connection closes, so that the reply is in
     *     effect when the agent sees the close
     */
    void run(BlockingDialer dialer, Consumer<AgentReply> onResult) {
        long startNs = System.nanoTime();
        try (CheckConnection connection =
                new CheckConnection(target, route, CheckConnection.CloseMode.RESET)) {
            connection.open(connectTimeoutMs, dialer);
            connection.resetTimeout(answerTimeoutMs);
            if (send != null && !send.isEmpty()) {
                connection.send(send.getBytes(ISO_8859_1));
            }
            onResult.accept(read(connection, startNs));
        } catch (CheckFailure failure) {
            onResult.accept(failed(failure.status(), failure.info(), startNs));
        }
    }

    private static AgentReply read(CheckConnection connection, long startNs) {
        byte[] buffer = new byte[MAX_LINE_BYTES];
        int length = 0;
        try {
            while (length < buffer.length) {
                int read = connection.read(buffer, length);
                if (read < 0) {
                    break;
                }
                int end = endOfLine(buffer, length, length + read);
                if (end >= 0) {
                    return new AgentReply.Line(
                            new String(buffer, 0, end, ISO_8859_1), elapsedMs(startNs));
                }
                length += read;
            }
        } catch (SocketTimeoutException timeout) {
            return failed(CheckStatus.L7_TIMEOUT, "", startNs);
        } catch (IOException broken) {
            if (length > 0) {
                return new AgentReply.Incomplete(elapsedMs(startNs));
            }
            return failed(CheckStatus.SOCKET_ERROR, CheckConnection.errorText(broken), startNs);
        }
        return length == 0
                ? failed(CheckStatus.L7_RESPONSE, EMPTY, startNs)
                : new AgentReply.Incomplete(elapsedMs(startNs));
    }

    private static int endOfLine(byte[] buffer, int from, int to) {
        for (int i = from; i < to; i++) {
            if (buffer[i] == '\n' || buffer[i] == '\r') {
                return i;
            }
        }
        return -1;
    }

    private static AgentReply failed(CheckStatus status, String info, long startNs) {
        return new AgentReply.Failure(new CheckResult(status, 0, elapsedMs(startNs), info));
    }

    private static long elapsedMs(long startNs) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
    }
}
