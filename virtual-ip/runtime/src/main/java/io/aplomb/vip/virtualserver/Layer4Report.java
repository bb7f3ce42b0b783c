package io.aplomb.vip.virtualserver;

import io.aplomb.vip.model.RealServer;
import io.aplomb.vip.model.VirtualServer;
import java.util.List;

/** Immutable snapshot of the status of the virtual servers. */
public record Layer4Report(List<Service> services) {

    public Layer4Report {
        services = List.copyOf(services);
    }

    /**
     * Status of a virtual server.
     *
     * @param engine display name of its implementation
     * @param liveWeight total weight of the live real servers
     */
    record Service(
            VirtualServer config,
            String engine,
            boolean hasQuorum,
            long liveWeight,
            List<Server> servers) {
        Service {
            servers = List.copyOf(servers);
        }

        String name() {
            return ServerNames.of(config);
        }

        boolean sorryServes() {
            return config.sorryServer() != null && !hasQuorum;
        }
    }

    /**
     * Status of a real server.
     *
     * @param alive whether all its checks succeed
     * @param weight its current weight, even if it is down
     */
    record Server(RealServer config, boolean alive, int weight) {
        String name(Service of) {
            return ServerNames.of(config, of.config());
        }
    }
}
