package io.aplomb.balancer.upstream.check;

import io.aplomb.balancer.model.EndpointSpec;
import io.aplomb.balancer.model.HealthCheck;
import io.aplomb.balancer.model.Proxy;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.balancer.upstream.health.CheckResult;
import io.aplomb.balancer.upstream.health.CheckStatus;
import io.aplomb.base.net.IpAddress;
import io.aplomb.host.process.ProcessRunner;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Check for {@code option external-check}, in which a program's exit code determines the server's
 * health. Manual 4.2, "external-check command", lists its arguments and environment variables.
 */
final class ProgramCheck {

    private static final String NOT_USED = "NOT_USED";

    /** Exit code reported if the program cannot be executed. */
    private static final int NOT_STARTED = 255;

    private final HealthCheck.Program program;
    private final ServerRuntime server;
    private final long timeoutMs;
    private final boolean allowsSetuid;

    ProgramCheck(
            HealthCheck.Program program,
            ServerRuntime server,
            long timeoutMs,
            boolean allowsSetuid) {
        this.allowsSetuid = allowsSetuid;
        this.program = program;
        this.server = server;
        this.timeoutMs = timeoutMs;
    }

    /** Runs the program and blocks until it exits or times out. */
    CheckResult run() {
        long startNs = System.nanoTime();
        int code;
        try {
            code = runner().run(timeoutMs, TimeUnit.MILLISECONDS).status();
        } catch (IOException e) {
            return new CheckResult(
                    CheckStatus.PROCESS_ERROR, NOT_STARTED, 0, String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            code = ProcessRunner.Result.TIMED_OUT;
        }
        long tookMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
        if (code == ProcessRunner.Result.TIMED_OUT) {
            return new CheckResult(CheckStatus.PROCESS_TIMEOUT, 0, tookMs, "");
        }
        return new CheckResult(
                code == 0 ? CheckStatus.PROCESS_OK : CheckStatus.PROCESS_ERROR, code, tookMs, "");
    }

    private ProcessRunner runner() {
        HostPort listener =
                program.listener() == null
                        ? new HostPort(NOT_USED, NOT_USED)
                        : HostPort.of(program.listener(), NOT_USED);
        HostPort target = HostPort.of(server.endpoint(), "");
        List<String> arguments =
                List.of(
                        resolveCommand(),
                        listener.address,
                        listener.port,
                        target.address,
                        target.port);
        return new ProcessRunner(arguments)
                .environment(variables(listener, target))
                .forbidNewPrivileges(!allowsSetuid)
                .stopWithSigterm();
    }

    /** Searches the configured path for the program, instead of this process's PATH. */
    private String resolveCommand() {
        String command = program.command();
        if (command.contains("/")) {
            return command;
        }
        return ProcessRunner.find(command, program.path())
                .map(Path::toString)
                .orElse("./" + command);
    }

    private Map<String, String> variables(HostPort listener, HostPort target) {
        Proxy proxy = server.backendRuntime().config();
        return Map.ofEntries(
                Map.entry("PATH", program.path()),
                Map.entry("HAPROXY_PROXY_NAME", proxy.name()),
                Map.entry("HAPROXY_PROXY_ID", String.valueOf(proxy.id())),
                Map.entry("HAPROXY_PROXY_ADDR", emptyIfUnused(listener.address)),
                Map.entry("HAPROXY_PROXY_PORT", emptyIfUnused(listener.port)),
                Map.entry("HAPROXY_SERVER_NAME", server.name()),
                Map.entry("HAPROXY_SERVER_ID", String.valueOf(server.id())),
                Map.entry("HAPROXY_SERVER_ADDR", target.address),
                Map.entry("HAPROXY_SERVER_PORT", target.port),
                Map.entry("HAPROXY_SERVER_MAXCONN", String.valueOf(server.maxConn())),
                Map.entry("HAPROXY_SERVER_CURCONN", String.valueOf(server.sessions().current())),
                Map.entry("HAPROXY_SERVER_SSL", server.config().tls() == null ? "0" : "1"),
                Map.entry("HAPROXY_SERVER_PROTO", protocol(proxy)));
    }

    private static String emptyIfUnused(String value) {
        return value.equals(NOT_USED) ? "" : value;
    }

    private String protocol(Proxy proxy) {
        if (proxy.mode() != Proxy.Mode.HTTP) {
            return "tcp";
        }
        return switch (server.config().protocol()) {
            case HTTP_1 -> "h1";
            case HTTP_2 -> "h2";
            case FAST_CGI -> "fcgi";
        };
    }

    /** An address and a port as separate strings. */
    private record HostPort(String address, String port) {

        /**
         * Splits an endpoint.
         *
         * @param noPort the port text for endpoints without a port
         */
        static HostPort of(EndpointSpec endpoint, String noPort) {
            return switch (endpoint) {
                case EndpointSpec.Inet(IpAddress address, int port) ->
                        new HostPort(
                                address == null ? "0.0.0.0" : address.toString(),
                                String.valueOf(port));
                case EndpointSpec.Host(String name, int port) ->
                        new HostPort(name, String.valueOf(port));
                case EndpointSpec.Unix(String path) -> new HostPort(path, noPort);
                case EndpointSpec.AbstractUnix(String name) -> new HostPort(name, noPort);
                case EndpointSpec.Descriptor _ -> new HostPort(endpoint.text(), noPort);
            };
        }
    }
}
