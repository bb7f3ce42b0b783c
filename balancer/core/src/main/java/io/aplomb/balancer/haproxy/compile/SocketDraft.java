package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.model.ListenOptions;
import io.aplomb.balancer.model.SocketOptions;
import io.aplomb.balancer.model.SocketOptions.Splice;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Mutable socket options for the client or server side of a section. */
final class SocketDraft {

    boolean keepAlive;
    int probeCount;
    int probeIdleS;
    int probeIntervalS;
    boolean noLinger;

    /** {@code tcp-smart-accept} or {@code tcp-smart-connect}; null if not configured. */
    @Nullable Boolean smart;

    final Set<Splice> splice = EnumSet.noneOf(Splice.class);

    SocketDraft copy() {
        SocketDraft copy = new SocketDraft();
        copy.keepAlive = keepAlive;
        copy.probeCount = probeCount;
        copy.probeIdleS = probeIdleS;
        copy.probeIntervalS = probeIntervalS;
        copy.noLinger = noLinger;
        copy.smart = smart;
        copy.splice.addAll(splice);
        return copy;
    }

    ListenOptions build(BindDraft bind, KernelDraft kernel) {
        return new ListenOptions(
                socket(bind.userTimeoutMs, kernel.clientBuffers, kernel),
                smart,
                kernel.noReusePort,
                kernel.maxAccept,
                bind.threads,
                bind.shards,
                kernel.multiQueue,
                bind.nice,
                bind.namespace,
                bind.netScalerMagic);
    }

    SocketOptions socket(int userTimeoutMs, KernelDraft.Buffers buffers, KernelDraft kernel) {
        return new SocketOptions(
                keepAlive
                        ? new SocketOptions.KeepAlive(probeCount, probeIdleS, probeIntervalS)
                        : null,
                noLinger,
                userTimeoutMs,
                buffers.receiveBytes,
                buffers.sendBytes,
                kernel.noSplice ? Set.of() : splice);
    }
}
