package io.aplomb.sites.node;

import io.aplomb.base.Clock;
import io.aplomb.host.rpc.Call;
import io.aplomb.host.time.Loop;
import io.aplomb.sites.model.Machine;
import java.io.Closeable;
import java.io.IOException;
import java.util.function.LongSupplier;

/**
 * The time, the threads and the network between sites, which a simulation replaces. Thread-safe.
 *
 * @see SystemEnvironment
 */
interface Environment {

    /** A connection to a machine outside the cluster. */
    interface Channel extends Closeable {

        /** Sends a request, and returns the response as JSON. */
        String send(Call call) throws IOException;
    }

    Clock clock();

    /** Creates a loop, without starting it. */
    Loop loop(String name, Loop.Task task, LongSupplier pauseMs);

    /** Returns the fingerprint of this machine's certificate. */
    String fingerprint() throws IOException;

    /** Connects to a machine of the other site, or to the arbitrator, as the node {@code self}. */
    Channel connect(String self, Machine machine) throws IOException;
}
