package io.aplomb.balancer.routing.stream;

import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.http.HttpHead;
import java.util.Objects;

/** The streams of fetches, which have no client connection and may outlive the request. */
public final class FetchStreams {
    private FetchStreams() {}

    /**
     * Opens a stream with empty heads, and copies of a client's details, variables and choice of a
     * server.
     */
    public static Stream copyOf(Stream original, HttpHead request, HttpHead response) {
        Stream copy = new Stream(original.environment(), request, response);
        copy.open(original.acceptingListener());
        copy.client().copy(original.client());
        copy.variables().copyAll(original.variables());
        copy.ruleState().copyForwarding(original.ruleState());
        copy.persistence().copyPreference(original.persistence());
        copy.captures().copyRequest(original.captures());
        for (int slot = 0; slot < original.captures().requestSlots(); slot++) {
            String text = original.captures().request(slot);
            if (text != null) {
                copy.captures().captureRequest(slot, text);
            }
        }
        BackendRuntime backend = original.backendRuntime();
        if (backend != null) {
            copy.backend(backend);
        }
        return copy;
    }

    /** Copies the server, timers and retries of a fetch to the stream of its client. */
    public static void report(Stream fetch, Stream client) {
        client.timers().copyServerTimes(fetch.timers());
        NginxRequest nginx = client.nginx();
        NginxRequest ofFetch = fetch.nginx();
        if (nginx != null && ofFetch != null) {
            nginx.copyAttempts(ofFetch);
        }
        client.metrics().serverStatus(fetch.metrics().serverStatus());
        for (int i = 0; i < fetch.metrics().retries(); i++) {
            client.metrics().retried();
        }
        if (fetch.metrics().redispatched()) {
            client.redispatched();
        }
        if (Objects.equals(fetch.backendRuntime(), client.backendRuntime())) {
            client.server(fetch.serverRuntime());
        }
        if (fetch.serverConnection() != null) {
            client.serverSide().copy(fetch.serverSide());
            client.serverConnected(true);
        }
    }
}
