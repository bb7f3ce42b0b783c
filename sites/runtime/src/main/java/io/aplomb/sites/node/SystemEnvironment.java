package io.aplomb.sites.node;

import io.aplomb.base.Clock;
import io.aplomb.cluster.join.HostChannel;
import io.aplomb.cluster.join.HostClient;
import io.aplomb.cluster.pki.HostIdentity;
import io.aplomb.host.rpc.Call;
import io.aplomb.host.time.Loop;
import io.aplomb.host.time.SystemClock;
import io.aplomb.sites.model.Machine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.LongSupplier;

/** The environment of a daemon that has a state directory. */
record SystemEnvironment(Path state) implements Environment {

    @Override
    public Clock clock() {
        return SystemClock.INSTANCE;
    }

    @Override
    public Loop loop(String name, Loop.Task task, LongSupplier pauseMs) {
        return new Loop(name, task, pauseMs);
    }

    @Override
    public String fingerprint() throws IOException {
        return HostIdentity.of(state).fingerprint();
    }

    @Override
    public Channel connect(String self, Machine machine) throws IOException {
        HostChannel channel = open(self, machine);
        return new Channel() {
            @Override
            public String send(Call call) throws IOException {
                return ForeignConnection.send(channel, call);
            }

            @Override
            public void close() throws IOException {
                channel.close();
            }
        };
    }

    /** Like {@link #connect}, for a channel that can also carry a stream. */
    HostChannel open(String self, Machine machine) throws IOException {
        return new HostClient(self, state)
                .connectForeign(
                        machine.name(),
                        ForeignConnection.socketAddress(machine.address()),
                        machine.fingerprint());
    }
}
