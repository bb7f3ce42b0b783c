package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.model.EndpointSpec;
import io.aplomb.balancer.model.Server;
import io.aplomb.balancer.model.ServerCheck;
import io.aplomb.balancer.model.TlsClient;
import io.aplomb.base.config.ConfigToken;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Mutable check parameters of a {@code server} line being parsed, initialized to the defaults of
 * HAProxy 2.6.
 */
final class ServerCheckDraft {

    boolean enabled;
    @Nullable EndpointSpec address;
    @Nullable ConfigToken addressAt;
    int port;
    @Nullable ConfigToken portAt;
    long interMs = 2_000;
    long fastInterMs;
    long downInterMs;
    long maxInterMs;
    int rise = 2;
    int fall = 3;

    /**
     * Null to follow the traffic setting, provided that the check uses the same address and port.
     */
    @Nullable Boolean overTls;

    @Nullable String sni;
    boolean sendProxy;

    /** Null to use the traffic's protocol. */
    Server.@Nullable Protocol protocol;

    List<String> alpn = List.of();

    @Nullable ConfigToken protocolAt;

    ServerCheck.Observe observe = ServerCheck.Observe.NONE;
    ServerCheck.OnError onError = ServerCheck.OnError.FAIL_CHECK;
    int errorLimit = 10;
    boolean shutdownSessionsOnDown;
    boolean shutdownBackupSessionsOnUp;
    boolean agentEnabled;
    @Nullable EndpointSpec agentAddress;
    int agentPort;
    long agentInterMs = 2_000;
    @Nullable String agentSend;
    ServerCheck.Start start = ServerCheck.Start.UP;

    /** 0 for no limit. */
    int maxFails;

    ServerCheck.@Nullable Window window;

    long failTimeoutMs = 10_000;

    ServerCheckDraft copy() {
        ServerCheckDraft copy = new ServerCheckDraft();
        copy.enabled = enabled;
        copy.address = address;
        copy.port = port;
        copy.addressAt = addressAt;
        copy.portAt = portAt;
        copy.interMs = interMs;
        copy.fastInterMs = fastInterMs;
        copy.downInterMs = downInterMs;
        copy.maxInterMs = maxInterMs;
        copy.rise = rise;
        copy.fall = fall;
        copy.overTls = overTls;
        copy.sni = sni;
        copy.sendProxy = sendProxy;
        copy.protocol = protocol;
        copy.alpn = alpn;
        copy.protocolAt = protocolAt;
        copy.observe = observe;
        copy.onError = onError;
        copy.errorLimit = errorLimit;
        copy.shutdownSessionsOnDown = shutdownSessionsOnDown;
        copy.shutdownBackupSessionsOnUp = shutdownBackupSessionsOnUp;
        copy.agentEnabled = agentEnabled;
        copy.agentAddress = agentAddress;
        copy.agentPort = agentPort;
        copy.agentInterMs = agentInterMs;
        copy.agentSend = agentSend;
        copy.start = start;
        copy.maxFails = maxFails;
        copy.window = window;
        copy.failTimeoutMs = failTimeoutMs;
        return copy;
    }

    /**
     * Builds the settings.
     *
     * @param own the TLS settings if only checks use TLS
     * @param proxied whether traffic to the checked address carries a PROXY header
     * @param traffic the traffic's protocol
     */
    ServerCheck build(
            boolean tls, @Nullable TlsClient own, boolean proxied, Server.Protocol traffic) {
        return new ServerCheck(
                enabled,
                address,
                port,
                interMs,
                fastInterMs,
                downInterMs,
                maxInterMs,
                rise,
                fall,
                tls,
                own,
                sni,
                sendProxy || proxied,
                protocol == null && traffic != Server.Protocol.HTTP_1 ? traffic : protocol,
                alpn,
                observe,
                onError,
                errorLimit,
                shutdownSessionsOnDown,
                shutdownBackupSessionsOnUp,
                agentEnabled ? agent() : null,
                start,
                maxFails > 0 ? new ServerCheck.FailureLimit(maxFails, failTimeoutMs) : null,
                window);
    }

    /**
     * Returns the agent settings. The agent defaults to {@code addr} and {@code port} (manual 5.2).
     */
    ServerCheck.Agent agent() {
        return new ServerCheck.Agent(
                agentAddress == null ? address : agentAddress,
                agentPort == 0 ? port : agentPort,
                agentInterMs,
                agentSend);
    }
}
