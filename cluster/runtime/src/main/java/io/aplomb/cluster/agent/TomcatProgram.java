package io.aplomb.cluster.agent;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;

/**
 * Foreground program of {@code aplomb:Tomcat}: one Tomcat instance, with an HTTP request as its
 * health check.
 */
record TomcatProgram(AgentPaths paths) implements ForegroundProgram {

    /** Upper limit on the timeout of the health check. */
    private static final long HEALTH_TIMEOUT_MS = 10_000;

    private static final int BAD_REQUEST = 400;

    @Override
    public String type() {
        return "Tomcat";
    }

    @Override
    public ProcessParameters parameters(AgentCall call) throws InvalidParameterException {
        return TomcatParameters.of(paths, call).process(call);
    }

    @Override
    public void prepare(AgentCall call, ProcessParameters wanted) throws IOException {
        TomcatBase.prepare(TomcatParameters.of(paths, call), wanted.user());
    }

    @Override
    public Optional<Failure> health(AgentContext context, ProcessParameters wanted)
            throws InvalidParameterException {
        AgentCall call = context.call();
        TomcatParameters tomcat = TomcatParameters.of(paths, call);
        try {
            int status =
                    requestHealthStatus(
                            tomcat, (int) Math.min(HEALTH_TIMEOUT_MS, call.timeoutMs() / 2));
            return status < BAD_REQUEST
                    ? Optional.empty()
                    : unhealthy(tomcat.health() + " returned status " + status);
        } catch (IOException unreachable) {
            return unhealthy(String.valueOf(unreachable.getMessage()));
        } catch (URISyntaxException refused) {
            throw new InvalidParameterException(String.valueOf(refused.getMessage()));
        }
    }

    private static Optional<Failure> unhealthy(String reason) {
        return Optional.of(Failure.error("not healthy: " + reason));
    }

    private static int requestHealthStatus(TomcatParameters tomcat, int timeoutMs)
            throws IOException, URISyntaxException {
        URI page =
                new URI(
                        "http",
                        null,
                        tomcat.address().reachable(),
                        tomcat.address().port(),
                        tomcat.health(),
                        null,
                        null);
        HttpURLConnection connection =
                (HttpURLConnection) page.toURL().openConnection(Proxy.NO_PROXY);
        connection.setConnectTimeout(timeoutMs);
        connection.setReadTimeout(timeoutMs);
        connection.setInstanceFollowRedirects(false);
        connection.setUseCaches(false);
        connection.setRequestProperty("Connection", "close");
        try {
            return connection.getResponseCode();
        } finally {
            connection.disconnect();
        }
    }
}
