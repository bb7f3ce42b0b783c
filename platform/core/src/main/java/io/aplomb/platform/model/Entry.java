package io.aplomb.platform.model;

import io.aplomb.base.net.IpAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The address at which clients reach the platform, and the load balancers behind it.
 *
 * @param prefixBits the length of its network's prefix; 0 to take that of the interface
 * @param on the machines that can hold the address
 * @param balanced false if the address moves with the only application, without a balancer
 * @param cache whether the balancers cache responses
 * @param vcl the local path of a VCL program that does so instead
 * @param haproxy the local path of a file that replaces the generated configuration
 */
public record Entry(
        IpAddress address,
        int prefixBits,
        List<String> on,
        boolean balanced,
        boolean cache,
        Optional<String> vcl,
        Optional<String> haproxy,
        Optional<Tls> tls) {
    /** The port for HTTP. */
    public static final int HTTP_PORT = 80;

    /** The port for HTTPS. */
    public static final int HTTPS_PORT = 443;

    /** The port on which a VCL program finds the applications. */
    public static final int ORIGIN_PORT = 6080;

    /** The port on which the daemon runs a VCL program. */
    public static final int VCL_PORT = 6081;

    /** Copies the list. */
    public Entry {
        on = List.copyOf(on);
    }

    /** The source of the certificate. */
    public sealed interface Tls {}

    /** A PEM file with the certificate and its key, at this path on each balancer. */
    public record Certificate(String path) implements Tls {}

    /** A certificate from Let's Encrypt. */
    public record Acme(String contact, List<String> domains) implements Tls {}

    /** Returns the machines that run a load balancer for clients. */
    public List<String> balancers() {
        return balanced ? on : List.of();
    }

    /** Returns the ports on which each of those listens. */
    public List<Integer> ports() {
        List<Integer> ports = new ArrayList<>(List.of(HTTP_PORT));
        tls.ifPresent(_ -> ports.add(HTTPS_PORT));
        vcl.ifPresent(_ -> ports.addAll(List.of(ORIGIN_PORT, VCL_PORT)));
        return ports;
    }
}
