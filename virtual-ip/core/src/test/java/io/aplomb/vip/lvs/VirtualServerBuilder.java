package io.aplomb.vip.lvs;

import io.aplomb.base.SourcePosition;
import io.aplomb.base.net.IpAddress;
import io.aplomb.vip.model.Checker;
import io.aplomb.vip.model.RealServer;
import io.aplomb.vip.model.VirtualServer;
import io.aplomb.vip.model.VirtualServer.Forwarding;
import io.aplomb.vip.model.VirtualServer.Persistence;
import io.aplomb.vip.model.VirtualServer.Protocol;
import io.aplomb.vip.model.VirtualServer.Quorum;
import io.aplomb.vip.model.VirtualServer.Scheduler;
import io.aplomb.vip.model.VirtualServer.SchedulerFlags;
import io.aplomb.vip.model.VirtualServer.Service;
import io.aplomb.vip.model.VirtualServer.SorryServer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Builder of virtual servers for tests: 10.0.0.1:80 with real servers from 10.1.0.1:80 upwards. */
public final class VirtualServerBuilder {
    public static final SourcePosition HERE = new SourcePosition("k.conf", 3, 1);

    private List<Service> services = List.of(at("10.0.0.1", 80));
    private Protocol protocol = Protocol.TCP;
    private Scheduler scheduler = Scheduler.RR;
    private SchedulerFlags flags = new SchedulerFlags(false, false);
    private Forwarding forwarding = Forwarding.NAT;
    private boolean onePacket;
    private @Nullable Persistence persistence;
    private @Nullable SorryServer sorry;
    private Quorum quorum = new Quorum(1, 0, null, null);
    private boolean omega;
    private boolean inhibit;
    private boolean alpha;
    private int port = 80;
    private long limit;
    private int[] weights = {1, 1};

    public static Service at(String address, int port) {
        return new Service.Addresses(ip(address), ip(address), port);
    }

    public static IpAddress ip(String text) {
        return Objects.requireNonNull(IpAddress.parse(text));
    }

    public VirtualServerBuilder services(Service... all) {
        services = List.of(all);
        return this;
    }

    public VirtualServerBuilder protocol(Protocol value) {
        protocol = value;
        return this;
    }

    public VirtualServerBuilder scheduler(Scheduler value) {
        scheduler = value;
        return this;
    }

    public VirtualServerBuilder hashPort() {
        flags = new SchedulerFlags(true, false);
        return this;
    }

    public VirtualServerBuilder forwarding(Forwarding value) {
        forwarding = value;
        return this;
    }

    public VirtualServerBuilder onePacket() {
        onePacket = true;
        return this;
    }

    public VirtualServerBuilder persistence(int maskBits) {
        persistence = new Persistence(50_000_000_000L, maskBits);
        return this;
    }

    public VirtualServerBuilder sorry(boolean inhibited) {
        sorry = new SorryServer(ip("10.1.0.99"), port, forwarding, inhibited, HERE);
        return this;
    }

    public VirtualServerBuilder quorum(long weight, long hysteresis) {
        quorum = new Quorum(weight, hysteresis, null, null);
        return this;
    }

    public VirtualServerBuilder omega() {
        omega = true;
        return this;
    }

    public VirtualServerBuilder inhibit() {
        inhibit = true;
        return this;
    }

    public VirtualServerBuilder alpha() {
        alpha = true;
        return this;
    }

    public VirtualServerBuilder port(int value) {
        port = value;
        return this;
    }

    public VirtualServerBuilder limit(long value) {
        limit = value;
        return this;
    }

    public VirtualServerBuilder weights(int... all) {
        weights = all.clone();
        return this;
    }

    public VirtualServer build() {
        List<RealServer> reals = new ArrayList<>();
        for (int i = 0; i < weights.length; i++) {
            reals.add(real(i));
        }
        return new VirtualServer(
                "10.0.0.1:80",
                services,
                protocol,
                scheduler,
                flags,
                forwarding,
                onePacket,
                persistence,
                sorry,
                quorum,
                alpha,
                omega,
                false,
                false,
                reals,
                HERE);
    }

    private RealServer real(int index) {
        IpAddress address = IpAddress.v4(ip("10.1.0.1").lowBits() + index);
        Checker check =
                new Checker.Tcp(
                        new Checker.Target(address, 80, null, 0, 1_000_000_000L),
                        timing(1, alpha),
                        HERE);
        return new RealServer(
                address,
                port,
                weights[index],
                forwarding,
                inhibit,
                limit,
                0,
                null,
                null,
                false,
                List.of(check),
                HERE);
    }

    /** Returns a timing with a 10 ns interval and a 3 ns retry delay. */
    public static Checker.Timing timing(int retries, boolean alpha) {
        return new Checker.Timing(10, retries, 3, 0, alpha, false);
    }
}
