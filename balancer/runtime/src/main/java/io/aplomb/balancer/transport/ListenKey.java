package io.aplomb.balancer.transport;

import io.aplomb.balancer.model.Bind;
import io.aplomb.balancer.model.EndpointSpec;
import io.aplomb.balancer.model.SocketAccess;
import org.jspecify.annotations.Nullable;

/** The properties of a bind line that are fixed when its socket is created. */
public record ListenKey(
        EndpointSpec endpoint,
        boolean v6Only,
        boolean transparent,
        boolean deferAccept,
        boolean fastOpen,
        int mss,
        int backlog,
        @Nullable String networkInterface,
        @Nullable String namespace,
        SocketAccess access) {

    /** Returns the key of a bind line. */
    public static ListenKey of(Bind bind) {
        return new ListenKey(
                bind.endpoint(),
                bind.v6Only(),
                bind.transparent(),
                bind.deferAccept(),
                bind.fastOpen(),
                bind.mss(),
                bind.backlog(),
                bind.networkInterface(),
                bind.options().namespace(),
                bind.endpoint() instanceof EndpointSpec.Unix
                        ? bind.access()
                        : SocketAccess.DEFAULT);
    }
}
