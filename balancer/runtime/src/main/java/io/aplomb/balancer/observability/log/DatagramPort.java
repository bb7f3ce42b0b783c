package io.aplomb.balancer.observability.log;

import io.aplomb.balancer.model.Bind;
import io.aplomb.balancer.model.LogForward;
import io.aplomb.balancer.model.LogServices;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;

/**
 * The address of a {@code dgram-bind} line, which a process can bind before it drops privileges and
 * loads its configuration.
 *
 * @param host a numeric address
 */
public record DatagramPort(String host, int port) {
    /** Returns the addresses of a configuration. */
    public static List<DatagramPort> of(LogServices services) throws IOException {
        List<DatagramPort> ports = new ArrayList<>();
        for (LogForward forward : services.forwards()) {
            for (Bind bind : forward.datagramBinds()) {
                InetSocketAddress address = DatagramInput.address(bind.endpoint());
                ports.add(
                        new DatagramPort(address.getAddress().getHostAddress(), address.getPort()));
            }
        }
        return ports;
    }

    /** Binds the address, for the first line that names it. */
    public void reserve() throws IOException {
        DatagramInput.reserve(new InetSocketAddress(InetAddress.ofLiteral(host), port));
    }
}
