package io.aplomb.balancer.model;

import io.aplomb.base.net.IpAddress;
import org.jspecify.annotations.Nullable;

/** Configured address to listen on or connect to (HAProxy manual 4.2, "bind" and "server"). */
public sealed interface EndpointSpec {

    /** Returns the address in configuration syntax, as also shown in logs and statistics. */
    String text();

    /** Returns the port, or 0 if there is none. */
    default int port() {
        return 0;
    }

    /** Returns a copy with another port, or this endpoint if its kind has no port. */
    default EndpointSpec withPort(int port) {
        return switch (this) {
            case Inet inet -> new Inet(inet.address(), port);
            case Host host -> new Host(host.name(), port);
            case Unix _, AbstractUnix _, Descriptor _ -> this;
        };
    }

    /**
     * An IP address and port.
     *
     * @param address null for the wildcard address ({@code *:80} or {@code :80})
     * @param port 0 if unspecified
     */
    record Inet(@Nullable IpAddress address, int port) implements EndpointSpec {
        @Override
        public String text() {
            if (address == null) {
                return "*:" + port;
            }
            return (address.v6() ? "[" + address + "]" : address.toString()) + ":" + port;
        }
    }

    /** A name to be resolved, and a port. */
    record Host(String name, int port) implements EndpointSpec {
        @Override
        public String text() {
            return name + ":" + port;
        }
    }

    /** A unix socket in the file system. */
    record Unix(String path) implements EndpointSpec {
        @Override
        public String text() {
            return path.startsWith("/") ? path : "unix@" + path;
        }
    }

    /** A unix socket in the Linux abstract namespace. */
    record AbstractUnix(String name) implements EndpointSpec {
        @Override
        public String text() {
            return "abns@" + name;
        }
    }

    /** A descriptor inherited from the parent process. */
    record Descriptor(int number) implements EndpointSpec {
        @Override
        public String text() {
            return "fd@" + number;
        }
    }
}
