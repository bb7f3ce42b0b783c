package io.aplomb.cluster.agent;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.net.URISyntaxException;

/** Foreground program of {@code aplomb:Tomcat}: one Tomcat instance, with an HTTP request as its health check. */
record TomcatProgram(AgentPlaces places) implements Foreground {

    /** Upper limit on the timeout of the health check. */
    private static final long ANSWER_LIMIT_MS = 10_000;

    private static final int BAD_REQUEST = 400;

    @Override
    public ProcessParameters parameters(AgentCall call) throws ProcessParameters.Refused {
        return TomcatParameters.of(places, call).process(call);
    }

    @Override
    public void prepare(AgentCall call, ProcessParameters wanted)
            throws IOException, ProcessParameters.Refused {
        TomcatBase.prepare(TomcatParameters.of(places, call), wanted.user());
    }

    @Override
    public AgentAnswer health(AgentCall call, ProcessParameters wanted, Interruption interruption) {
        try {
            TomcatParameters tomcat = TomcatParameters.of(places, call);
            int status = ask(tomcat, (int) Math.min(ANSWER_LIMIT_MS, call.timeoutMs() / 2));
            return status < BAD_REQUEST
                    ? AgentAnswer.of(Ocf.SUCCESS)
                    : notWell(tomcat.health() + " returned status " + status);
        } catch (IOException silence) {
            return notWell(String.valueOf(silence.getMessage()));
        } catch (ProcessParameters.Refused | URISyntaxException refused) {
            return AgentAnswer.of(Ocf.NOT_CONFIGURED, String.valueOf(refused.getMessage()));
        }
    }

    private static AgentAnswer notWell(String reason) {
        return AgentAnswer.of(Ocf.GENERIC_ERROR, "not healthy: " + reason);
    }

    private static int ask(TomcatParameters tomcat, int limitMs)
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
        connection.setConnectTimeout(limitMs);
        connection.setReadTimeout(limitMs);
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
