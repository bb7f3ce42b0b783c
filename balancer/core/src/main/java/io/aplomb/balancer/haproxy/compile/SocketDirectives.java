package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.haproxy.value.SizeValue;
import io.aplomb.balancer.model.EndpointSpec;
import io.aplomb.balancer.model.SocketOptions.Splice;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.Locale;
import java.util.function.Function;

/**
 * Handlers for socket options and splicing in {@code global}, in proxies, and on bind and server
 * lines.
 */
final class SocketDirectives {

    // Linux's MAX_TCP_KEEPCNT; MAX_TCP_KEEPIDLE and MAX_TCP_KEEPINTVL.
    private static final int MAX_PROBES = 127;
    private static final int MAX_PROBE_TIME_S = 32_767;

    private static final int MS_PER_S = 1_000;
    private static final int MAX_BUFFER_BYTES = 1 << 30;
    private static final long MAX_MAGIC = 0xFFFF_FFFFL;

    private SocketDirectives() {}

    static void registerGlobal(Registry<GlobalDraft> registry) {
        registry.on("nosplice", (line, global) -> global.kernel.noSplice = true);
        registry.on("noreuseport", (line, global) -> global.kernel.noReusePort = true);
        registry.on(
                "maxpipes",
                (line, global) ->
                        global.kernel.maxPipes = line.integer("a number", 0, Integer.MAX_VALUE));
        registry.on("tune.pipesize", (line, global) -> global.kernel.pipeBytes = size(line));
        registry.on(
                "tune.maxaccept",
                (line, global) -> {
                    int count = line.integer("a number, or -1 for no limit", -1, Integer.MAX_VALUE);
                    global.kernel.maxAccept = count < 0 ? Integer.MAX_VALUE : count;
                });
        registry.on("cpu-map", (line, global) -> ThreadSets.cpuMap(line, global));
        buffers(registry, "client", global -> global.kernel.clientBuffers);
        buffers(registry, "server", global -> global.kernel.serverBuffers);
    }

    private static void buffers(
            Registry<GlobalDraft> registry,
            String name,
            Function<GlobalDraft, KernelDraft.Buffers> side) {
        registry.on(
                "tune.rcvbuf." + name,
                (line, global) -> side.apply(global).receiveBytes = size(line));
        registry.on(
                "tune.sndbuf." + name, (line, global) -> side.apply(global).sendBytes = size(line));
    }

    private static int size(Line line) throws InvalidLineException {
        return line.size("a size", MAX_BUFFER_BYTES);
    }

    static void registerProxy(Registry<ProxyDraft> registry) {
        oneSide(registry, "clitcpka", "tcp-smart-accept", proxy -> proxy.frontend.sockets);
        oneSide(registry, "srvtcpka", "tcp-smart-connect", proxy -> proxy.backend.sockets);
        bothSides(registry, "tcpka", (line, side) -> side.keepAlive = !line.isModified());
        bothSides(registry, "nolinger", (line, side) -> side.noLinger = !line.isModified());
        for (Splice splice : Splice.values()) {
            bothSides(
                    registry,
                    "splice-" + splice.name().toLowerCase(Locale.ROOT),
                    (line, side) -> {
                        if (line.isModified()) {
                            side.splice.remove(splice);
                        } else {
                            side.splice.add(splice);
                        }
                    });
        }
    }

    private static void bothSides(
            Registry<ProxyDraft> registry, String option, Handler<SocketDraft> handler) {
        registry.onInvertible(
                "option " + option,
                (line, proxy) -> {
                    handler.read(line, proxy.frontend.sockets);
                    handler.read(line, proxy.backend.sockets);
                });
    }

    private static void oneSide(
            Registry<ProxyDraft> registry,
            String probes,
            String smart,
            Function<ProxyDraft, SocketDraft> side) {
        registry.onInvertible(
                "option " + smart,
                (line, proxy) ->
                        side.apply(proxy).smart =
                                line.modifierKeyword().equals("default")
                                        ? null
                                        : !line.isModified());
        registry.onInvertible(
                "option " + probes,
                (line, proxy) -> side.apply(proxy).keepAlive = !line.isModified());
        registry.on(
                probes + "-cnt",
                (line, proxy) ->
                        side.apply(proxy).probeCount =
                                line.integer("a number of probes", 0, MAX_PROBES));
        registry.on(
                probes + "-idle", (line, proxy) -> side.apply(proxy).probeIdleS = probeTimeS(line));
        registry.on(
                probes + "-intvl",
                (line, proxy) -> side.apply(proxy).probeIntervalS = probeTimeS(line));
    }

    private static int probeTimeS(Line line) throws InvalidLineException {
        long timeS = Math.ceilDiv(line.timeInSecondsMs("a time"), MS_PER_S);
        if (timeS > MAX_PROBE_TIME_S) {
            line.warning(line.last(), "Linux waits %d s at most".formatted(MAX_PROBE_TIME_S));
        }
        return Math.clamp(timeS, 0, MAX_PROBE_TIME_S);
    }

    static void registerBind(Registry<BindDraft> registry, GlobalDraft global) {
        registry.on("tcp-ut", (line, bind) -> bind.userTimeoutMs = userTimeoutMs(line));
        registry.on("thread", (line, bind) -> bind.threads.addAll(ThreadSets.ofBind(line, global)));
        registry.on("process", (line, bind) -> bind.threads.addAll(ThreadSets.ofProcess(line)));
        registry.on("nice", (line, bind) -> bind.nice = global.kernel.loops.nice(line));
        registry.on("shards", (line, bind) -> bind.shards = shards(line, global));
        registry.on("namespace", (line, bind) -> bind.namespace = line.text("a name"));
        registry.on(
                "accept-netscaler-cip",
                (line, bind) ->
                        bind.netScalerMagic =
                                line.value(
                                        line.take("a magic number"),
                                        text -> (int) SizeValue.parseInteger(text, 1, MAX_MAGIC)));
    }

    static void registerServer(Registry<ServerDraft> registry, LoadContext load) {
        registry.on(
                "source", (line, server) -> server.connect.source = SourceAddress.read(line, load));
        registry.on("tcp-ut", (line, server) -> server.connect.userTimeoutMs = userTimeoutMs(line));
        registry.on("tfo", (line, server) -> server.connect.fastOpen = true);
        registry.on("no-tfo", (line, server) -> server.connect.fastOpen = false);
        registry.on("namespace", (line, server) -> server.connect.namespace = line.text("a name"));
        registry.on("socks4", (line, server) -> server.connect.socks4 = socksProxy(line));
        registry.on("check-via-socks4", (line, server) -> server.connect.checkViaSocks4 = true);
    }

    private static int shards(Line line, GlobalDraft global) throws InvalidLineException {
        if (line.takeIf("by-group")) {
            return global.kernel.groups.count();
        }
        return line.takeIf("by-thread")
                ? 0
                : line.integer("a number, or by-thread", 1, Integer.MAX_VALUE);
    }

    private static int userTimeoutMs(Line line) throws InvalidLineException {
        return Math.clamp(line.timeMs("a time"), 0, Integer.MAX_VALUE);
    }

    private static EndpointSpec.Inet socksProxy(Line line) throws InvalidLineException {
        ConfigToken token = line.take("an address and a port");
        if (Addresses.peer(line, token) instanceof EndpointSpec.Inet address) {
            return address;
        }
        throw line.error(
                token,
                "'%s' is not an IP address".formatted(token.text()),
                "write the SOCKS proxy as in 192.0.2.1:1080");
    }
}
