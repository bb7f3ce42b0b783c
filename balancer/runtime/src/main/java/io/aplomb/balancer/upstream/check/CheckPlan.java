package io.aplomb.balancer.upstream.check;

import io.aplomb.balancer.model.CheckStep;
import io.aplomb.balancer.model.ConnectOptions;
import io.aplomb.balancer.model.EndpointSpec;
import io.aplomb.balancer.model.FastCgiApp;
import io.aplomb.balancer.model.HealthCheck;
import io.aplomb.balancer.model.SendProxy;
import io.aplomb.balancer.model.ServerCheck;
import io.aplomb.balancer.state.CheckTarget;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.balancer.tls.CheckTls;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Target, script and timeouts for checking one server.
 *
 * @param application the backend's FastCGI application, or null
 * @param defaultConnect the connection settings from the server line
 * @param proxyVersion version of the PROXY header, if one is sent
 * @param connectTimeoutMs timeout for connecting
 * @param answerTimeoutMs timeout for the exchange after connecting
 * @param bufferBytes maximum number of response bytes to inspect
 * @param stateHeader value of {@code X-Haproxy-Server-State}, or null if it is not sent
 * @param stopsOn404 whether a 404 passes and marks the server as stopping; a server that is down
 *     must meet the expectations first
 */
record CheckPlan(
        EndpointSpec target,
        ConnectOptions route,
        HealthCheck check,
        @Nullable FastCgiApp application,
        CheckStep.Connect defaultConnect,
        Supplier<CheckTls> tlsContext,
        SendProxy.Version proxyVersion,
        long connectTimeoutMs,
        long answerTimeoutMs,
        int bufferBytes,
        @Nullable String stateHeader,
        boolean stopsOn404) {

    /** Settings shared by all checks of a server. */
    record Setting(Supplier<CheckTls> tlsContext, int bufferBytes, String nodeName) {}

    /** Builds the plan from the server's configuration and its current check target. */
    static CheckPlan of(ServerRuntime server, Setting setting, CheckTimeouts times) {
        ServerCheck settings = server.config().check();
        HealthCheck check = server.backendRuntime().part().check();
        CheckTarget at = server.checkTarget();

        return new CheckPlan(
                endpointFor(server, at.address(), at.port()),
                server.config().connect(),
                check,
                server.backendRuntime().part().fastCgi(),
                new CheckStep.Connect(
                        null,
                        null,
                        0,
                        settings.overTls(),
                        settings.sni(),
                        settings.alpn(),
                        settings.sendProxy(),
                        null,
                        true,
                        settings.protocol(),
                        false,
                        server.config().connect().checkViaSocks4()),
                setting.tlsContext(),
                server.config().sendProxy().version(),
                times.connectMs(),
                times.answerMs(),
                setting.bufferBytes(),
                check.sendState() ? ServerStateHeader.of(server, setting.nodeName()) : null,
                check.disableOn404() && server.isUp());
    }

    /**
     * Returns the endpoint to connect to.
     *
     * @param address null for the server's address
     * @param port 0 for the port of that address, or else the server's port
     */
    static EndpointSpec endpointFor(
            ServerRuntime server, @Nullable EndpointSpec address, int port) {
        EndpointSpec endpoint = address == null ? server.endpoint() : address;
        return endpoint.withPort(port > 0 ? port : portOf(endpoint, server));
    }

    private static int portOf(EndpointSpec endpoint, ServerRuntime server) {
        int own = endpoint.port();
        return own > 0 ? own : server.port();
    }

    /** Returns the target with the address or port that a {@code connect} step overrides. */
    EndpointSpec targetFor(@Nullable EndpointSpec address, int port) {
        EndpointSpec overridden =
                address == null
                        ? target
                        : address.withPort(address.port() > 0 ? address.port() : target.port());
        return port > 0 ? overridden.withPort(port) : overridden;
    }
}
