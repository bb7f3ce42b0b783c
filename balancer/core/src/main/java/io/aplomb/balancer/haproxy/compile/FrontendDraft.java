package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.expr.acl.Condition;
import io.aplomb.balancer.model.Captures;
import io.aplomb.balancer.model.EndpointSpec;
import io.aplomb.balancer.model.UseBackend;
import io.aplomb.base.config.ConfigToken;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Mutable frontend settings of a section being parsed. */
final class FrontendDraft {

    /**
     * The {@code ssl-f-use} certificates, which apply to all {@code bind} lines with {@code ssl}.
     */
    final List<String> certificates = new ArrayList<>();

    final List<BindDraft> binds = new ArrayList<>();

    /** Whether the section has a listening address, even an invalid one. */
    boolean listens;

    int maxConn;
    int rateLimitSessions;
    int backlog;
    SocketDraft sockets = new SocketDraft();
    @Nullable ConfigToken defaultBackend;
    final List<UseBackend> useBackends = new ArrayList<>();

    /** The literal backend names of {@code use_backend} lines. */
    final List<ConfigToken> namedBackends = new ArrayList<>();

    /** The first {@code use_backend} line whose condition reads an HTTP request. */
    @Nullable ConfigToken httpRoutingAt;

    final List<Captures.Slot> requestCaptures = new ArrayList<>();
    final List<Captures.Slot> responseCaptures = new ArrayList<>();
    Captures.@Nullable Cookie cookieCapture;
    @Nullable String monitorUri;
    final List<Condition> monitorFail = new ArrayList<>();
    @Nullable ConfigToken uniqueIdFormat;
    @Nullable String uniqueIdHeader;

    void shareCertificates() {
        binds.stream()
                .filter(bind -> bind.tls.enabled)
                .forEach(bind -> bind.tls.addCertificates(certificates));
    }

    /**
     * Merges the thread sets of lines that repeat an address, which become one listener on all
     * those threads.
     */
    void shareThreads() {
        Map<List<EndpointSpec>, Set<Integer>> byAddress = new HashMap<>();
        for (BindDraft bind : binds) {
            Set<Integer> previous = byAddress.put(bind.endpoints, bind.threads);
            if (previous != null && !bind.threads.isEmpty()) {
                bind.threads.addAll(previous);
            }
        }
    }

    /**
     * Returns the settings that a section inherits. Bind and use_backend lines are not inherited.
     */
    FrontendDraft copy() {
        FrontendDraft copy = new FrontendDraft();
        copy.maxConn = maxConn;
        copy.rateLimitSessions = rateLimitSessions;
        copy.backlog = backlog;
        copy.sockets = sockets.copy();
        copy.defaultBackend = defaultBackend;
        copy.monitorUri = monitorUri;
        copy.uniqueIdFormat = uniqueIdFormat;
        copy.uniqueIdHeader = uniqueIdHeader;
        copy.requestCaptures.addAll(requestCaptures);
        return copy;
    }

    /** Adds a request capture slot and returns its number. Slots are numbered in line order. */
    int declareCapture(int maxLength) {
        requestCaptures.add(new Captures.Slot(null, maxLength));
        return requestCaptures.size() - 1;
    }
}
