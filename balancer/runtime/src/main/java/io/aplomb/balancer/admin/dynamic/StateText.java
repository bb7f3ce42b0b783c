package io.aplomb.balancer.admin.dynamic;

import io.aplomb.balancer.model.EndpointSpec;
import io.aplomb.balancer.model.Server;
import io.aplomb.balancer.model.ServerName;
import io.aplomb.balancer.state.AgentTarget;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.CheckTarget;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.balancer.upstream.health.AdminMode;
import io.aplomb.balancer.upstream.health.CheckMetrics;
import io.aplomb.balancer.upstream.health.ServerHealth;
import io.aplomb.base.net.IpAddress;
import java.util.Collection;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Formatter for {@code show servers state} and state files, in format version 1. */
public final class StateText {
    private static final String STATE_HEADER =
            "1\n# be_id be_name srv_id srv_name srv_addr srv_op_state srv_admin_state srv_uweight"
                    + " srv_iweight srv_time_since_last_change srv_check_status srv_check_result"
                    + " srv_check_health srv_check_state srv_agent_state bk_f_forced_id"
                    + " srv_f_forced_id srv_fqdn srv_port srvrecord srv_use_ssl srv_check_port"
                    + " srv_check_addr srv_agent_addr srv_agent_port\n";

    /**
     * {@code srv_admin_state} bit for a server configured as {@code disabled}, regardless of later
     * changes.
     */
    static final int CONFIGURED_MAINT = 0x04;

    static final int FORCED_MAINT = 0x01;
    static final int FORCED_DRAIN = 0x08;

    /** Maintenance that is forced, inherited, or caused by failed name resolution. */
    static final int ANY_MAINT = 0x23;

    /** The host name was set by {@code set server fqdn} or an SRV record. */
    static final int RENAMED = 0x40;

    private StateText() {}

    /**
     * Returns the header and one line per server.
     *
     * @param nowMs the current monotonic time
     */
    public static String of(Collection<BackendRuntime> backends, long nowMs) {
        StringBuilder out = new StringBuilder(STATE_HEADER);
        for (BackendRuntime backend : backends) {
            for (ServerRuntime server : backend.servers()) {
                String line = backend.read(server, health -> state(backend, server, health, nowMs));
                out.append(line);
            }
        }
        return out.toString();
    }

    private static String state(
            BackendRuntime backend, ServerRuntime server, ServerHealth health, long nowMs) {
        CheckMetrics check = health.check();
        CheckMetrics agent = health.agent();
        CheckTarget checkAt = server.checkTarget();
        AgentTarget agentAt = server.agentTarget();
        Server config = server.config();
        long since = health.sinceLastChangeSeconds(nowMs);
        return Stream.of(
                                backend.id(),
                                backend.name(),
                                server.id(),
                                server.name(),
                                address(server, health),
                                operationalState(health),
                                adminState(server, health),
                                server.userWeight(),
                                server.initialWeight(),
                                since,
                                check.last().status().number(),
                                check.resultNumber(),
                                check.health(),
                                check.stateBits()
                                        | (isPermanentlyPaused(server) ? CheckMetrics.PAUSED : 0),
                                agent.stateBits(),
                                bit(backend.config().idForced()),
                                bit(config.idForced()),
                                Objects.toString(server.serviceHost(), name(server, false)),
                                server.usesClientPort()
                                        ? Integer.toUnsignedLong(server.portOffset())
                                        : server.port(),
                                name(server, true),
                                config.explicitNoTls() && !server.tlsSwitched()
                                        ? -1
                                        : bit(server.tls() != null),
                                checkAt.port(),
                                address(checkAt.address()),
                                address(agentAt.address()),
                                agentAt.port())
                        .map(Object::toString)
                        .collect(Collectors.joining(" "))
                + "\n";
    }

    /** Returns the srv_fqdn column, or the srvrecord column for a service name. */
    private static String name(ServerRuntime server, boolean service) {
        String name = server.hostName();
        return name == null || ServerName.isService(name) != service ? "-" : name;
    }

    /**
     * HAProxy marks the check of a {@code disabled} server as paused even if it has no check to
     * resume.
     */
    private static boolean isPermanentlyPaused(ServerRuntime server) {
        return server.config().disabled()
                && !server.isDynamic()
                && !server.config().check().enabled();
    }

    private static int bit(boolean set) {
        return set ? 1 : 0;
    }

    /**
     * Returns "-" for a server whose name does not resolve, so that a restart does not use its
     * stale address.
     */
    private static String address(ServerRuntime server, ServerHealth health) {
        return server.endpoint() instanceof EndpointSpec.Inet(IpAddress ip, int _)
                        && !health.admin().contains(AdminMode.RESOLUTION_MAINT)
                ? Objects.toString(ip, "0.0.0.0")
                : "-";
    }

    private static String address(@Nullable EndpointSpec endpoint) {
        return switch (endpoint) {
            case null -> "-";
            case EndpointSpec.Inet(IpAddress ip, int _) -> ip == null ? "-" : ip.toString();
            case EndpointSpec.Host(String name, int _) -> name;
            case EndpointSpec.Unix _, EndpointSpec.AbstractUnix _, EndpointSpec.Descriptor _ -> "-";
        };
    }

    private static int operationalState(ServerHealth health) {
        if (health.inMaintenance()) {
            return 0;
        }
        return switch (health.state()) {
            case STOPPED -> 0;
            case STARTING -> 1;
            case RUNNING -> 2;
            case STOPPING -> 3;
        };
    }

    /** Returns the {@code srv_admin_state} bit mask (management guide 9.3). */
    private static int adminState(ServerRuntime server, ServerHealth health) {
        int bits = server.config().disabled() && !server.isDynamic() ? CONFIGURED_MAINT : 0;
        ServerName naming = server.config().naming();
        if (server.serviceHost() != null
                || (naming != null
                        && !naming.name().equals(Objects.toString(server.hostName(), "")))) {
            bits |= RENAMED;
        }
        for (AdminMode mode : health.admin()) {
            bits |=
                    switch (mode) {
                        case FORCED_MAINT -> FORCED_MAINT;
                        case INHERITED_MAINT -> 0x02;
                        case FORCED_DRAIN -> FORCED_DRAIN;
                        case INHERITED_DRAIN -> 0x10;
                        case RESOLUTION_MAINT -> 0x20;
                    };
        }
        return bits;
    }
}
