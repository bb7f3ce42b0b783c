package io.aplomb.cluster.agent;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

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
        TomcatBase.prepare(TomcatParameters.of(paths, call), wanted.account());
    }

    @Override
    public Optional<Failure> health(AgentContext context, ProcessParameters wanted)
            throws InvalidParameterException, InterruptedException {
        AgentCall call = context.call();
        TomcatParameters tomcat = TomcatParameters.of(paths, call);
        int timeoutMs = (int) Math.min(HEALTH_TIMEOUT_MS, call.timeoutMs() / 2);
        // A server that answers byte by byte must not delay the stop that waits for this check.
        // An interrupt ends the reads of a virtual thread.
        FutureTask<Integer> request =
                new FutureTask<>(() -> requestHealthStatus(tomcat, timeoutMs));
        Thread.ofVirtual().name("tomcat-health").start(request);
        try {
            int status = request.get(timeoutMs, TimeUnit.MILLISECONDS);
            if (status < 0) {
                return unhealthy("the answer is not HTTP");
            }
            return status < BAD_REQUEST
                    ? Optional.empty()
                    : unhealthy(tomcat.health() + " returned status " + status);
        } catch (TimeoutException slow) {
            return unhealthy("no answer within %d ms".formatted(timeoutMs));
        } catch (ExecutionException failed) {
            Throwable cause = request.exceptionNow();
            if (cause instanceof URISyntaxException) {
                throw new InvalidParameterException(String.valueOf(cause.getMessage()));
            }
            return unhealthy(String.valueOf(cause.getMessage()));
        } finally {
            request.cancel(true);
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
