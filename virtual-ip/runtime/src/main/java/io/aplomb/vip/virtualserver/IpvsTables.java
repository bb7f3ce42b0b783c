package io.aplomb.vip.virtualserver;

import io.aplomb.base.net.IpAddress;
import io.aplomb.linux.SystemCallException;
import io.aplomb.linux.ipvs.IpvsDestination;
import io.aplomb.linux.ipvs.IpvsDestination.Forwarding;
import io.aplomb.linux.ipvs.IpvsService;
import io.aplomb.vip.lvs.plan.IpvsEntry;
import io.aplomb.vip.lvs.plan.IpvsPlan;
import io.aplomb.vip.lvs.plan.Match;
import io.aplomb.vip.lvs.pool.Pool.Target;
import io.aplomb.vip.model.GlobalDefinitions.VirtualServerDefaults;
import io.aplomb.vip.model.VirtualServer.Persistence;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * IPVS implementation of virtual servers. A service left by a killed predecessor is adopted with
 * its connections. New real servers are added before old ones are removed.
 */
final class IpvsTables implements ServerTables {

    private final IpvsTable kernel;
    private final VirtualServerDefaults global;
    private final Map<IpvsService.Key, IpvsService> applied = new LinkedHashMap<>();
    private final Map<IpvsService.Key, Map<Endpoint, IpvsDestination>> destinations =
            new LinkedHashMap<>();
    private boolean started;

    /** Address and port, which identify a destination in the kernel. */
    private record Endpoint(IpAddress address, int port) {
        static Endpoint of(IpvsDestination destination) {
            return new Endpoint(destination.address(), destination.port());
        }
    }

    /**
     * Creates the tables.
     *
     * @param global specifies whether to flush other programs' services at startup and shutdown
     */
    IpvsTables(IpvsTable kernel, VirtualServerDefaults global) {
        this.kernel = kernel;
        this.global = global;
    }

    @Override
    public void serve(List<Served> all) throws SystemCallException {
        if (!started) {
            loadExisting();
        }
        SystemCallException refused = null;
        for (Served served : all) {
            for (IpvsEntry entry : IpvsPlan.entries(served.server(), served.pool())) {
                try {
                    serve(entry);
                } catch (SystemCallException e) {
                    // The other services must not suffer, for example from a missing scheduler
                    // module.
                    refused =
                            new SystemCallException(
                                    served.server().name() + ": " + e.call(), e.errno());
                }
            }
        }
        if (refused != null) {
            throw refused;
        }
    }

    /** Loads the existing services from the kernel. */
    private void loadExisting() throws SystemCallException {
        if (global.flushAtStart()) {
            kernel.flush();
        }
        for (IpvsService service : kernel.services()) {
            Map<Endpoint, IpvsDestination> known = new LinkedHashMap<>();
            for (IpvsDestination destination : kernel.destinations(service)) {
                known.put(Endpoint.of(destination), destination);
            }
            destinations.put(service.key(), known);
        }
        started = true;
    }

    private void serve(IpvsEntry entry) throws SystemCallException {
        IpvsService service = service(entry);
        Map<Endpoint, IpvsDestination> known = destinations.get(service.key());
        if (known == null) {
            kernel.add(service);
            known = new LinkedHashMap<>();
            destinations.put(service.key(), known);
        } else if (!service.equals(applied.get(service.key()))) {
            kernel.change(service);
        }
        applied.put(service.key(), service);
        List<Endpoint> wanted = new ArrayList<>();
        for (Target target : entry.targets()) {
            IpvsDestination destination = destination(target);
            Endpoint endpoint = Endpoint.of(destination);
            wanted.add(endpoint);
            IpvsDestination before = known.get(endpoint);
            if (before == null) {
                kernel.add(service, destination);
            } else if (!before.equals(destination)) {
                kernel.change(service, destination);
            }
            known.put(endpoint, destination);
        }
        for (Endpoint endpoint : List.copyOf(known.keySet())) {
            if (!wanted.contains(endpoint)) {
                IpvsDestination removed = known.get(endpoint);
                if (removed != null) {
                    kernel.remove(service, removed);
                    known.remove(endpoint);
                }
            }
        }
    }

    static IpvsService service(IpvsEntry entry) {
        Persistence persistence = entry.persistence();
        int flags = persistence == null ? 0 : IpvsService.PERSISTENT;
        flags |= entry.onePacket() ? IpvsService.ONE_PACKET : 0;
        flags |= entry.flags().fallback() ? IpvsService.SCHEDULER_1 : 0;
        flags |= entry.flags().port() ? IpvsService.SCHEDULER_2 : 0;
        int width = entry.match().v6() ? 128 : 32;
        return new IpvsService(
                key(entry.match()),
                entry.scheduler().name().toLowerCase(Locale.ROOT),
                flags,
                persistence == null
                        ? 0
                        : (int) TimeUnit.NANOSECONDS.toSeconds(persistence.timeoutNs()),
                persistence == null ? width : persistence.maskBits());
    }

    private static IpvsService.Key key(Match match) {
        return switch (match) {
            case Match.Mark(long mark, boolean v6) -> new IpvsService.Key.Mark(mark, v6);
            case Match.Addresses addresses ->
                    new IpvsService.Key.Address(
                            Match.number(addresses.protocol()),
                            addresses.first(),
                            addresses.port());
        };
    }

    private static IpvsDestination destination(Target target) {
        return new IpvsDestination(
                target.address(),
                target.port(),
                switch (target.forwarding()) {
                    case NAT -> Forwarding.NAT;
                    case DR -> Forwarding.DIRECT_ROUTE;
                    case TUN -> Forwarding.TUNNEL;
                },
                target.weight(),
                target.upperThreshold(),
                target.lowerThreshold());
    }

    @Override
    public void clear(List<ServerTables> successors) throws SystemCallException {
        if (successors.isEmpty() && global.flushOnStop()) {
            kernel.flush();
            return;
        }
        Set<IpvsService.Key> kept = new HashSet<>();
        for (ServerTables successor : successors) {
            if (successor instanceof IpvsTables other) {
                kept.addAll(other.applied.keySet());
            }
        }
        for (IpvsService service : applied.values()) {
            if (!kept.contains(service.key())) {
                kernel.remove(service);
            }
        }
        applied.clear();
        destinations.clear();
    }

    @Override
    public void close() {
        kernel.close();
    }
}
