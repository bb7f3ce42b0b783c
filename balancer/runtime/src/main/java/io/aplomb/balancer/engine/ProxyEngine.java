package io.aplomb.balancer.engine;

import io.aplomb.balancer.admin.Liveness;
import io.aplomb.balancer.admin.SessionDirectory;
import io.aplomb.balancer.listener.Entrance;
import io.aplomb.balancer.listener.LiveSession;
import io.aplomb.balancer.listener.LiveSessions;
import io.aplomb.balancer.listener.SessionContext;
import io.aplomb.balancer.model.Bind;
import io.aplomb.balancer.model.HttpAction;
import io.aplomb.balancer.model.Lifecycle;
import io.aplomb.balancer.model.Proxy;
import io.aplomb.balancer.model.ProxyConfig;
import io.aplomb.balancer.observability.stats.ProcessLoad;
import io.aplomb.balancer.protocol.http1.ServerPool;
import io.aplomb.balancer.protocol.http1.SpareExchanges;
import io.aplomb.balancer.routing.reply.ErrorKind;
import io.aplomb.balancer.routing.rules.HttpRules;
import io.aplomb.balancer.routing.stream.ProcessVariables;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.routing.stream.StreamWorld;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.FrontendRuntime;
import io.aplomb.balancer.state.FrontendRuntime.ListenerRuntime;
import io.aplomb.balancer.state.RunningProxies;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.balancer.transport.Admission;
import io.aplomb.balancer.transport.BindFailure;
import io.aplomb.balancer.transport.Connections;
import io.aplomb.balancer.transport.InheritedSockets;
import io.aplomb.balancer.transport.ListenKey;
import io.aplomb.balancer.transport.Listener;
import io.aplomb.balancer.transport.Listeners;
import io.aplomb.balancer.transport.Loop;
import io.aplomb.balancer.transport.Loops;
import io.aplomb.balancer.transport.SocketTransfer;
import io.aplomb.balancer.transport.TlsContexts;
import io.aplomb.base.Check;
import io.aplomb.http.HttpHead;
import io.netty.channel.Channel;
import java.io.IOException;
import java.net.SocketAddress;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * The running data path: event loops, listening sockets, and the configuration in force.
 *
 * <p>Control methods may be called from any thread but an event loop's; they are serialized.
 */
public final class ProxyEngine {

    /** A loop that does not get to a task in this time does not serve clients in time either. */
    private static final long LOOP_PATIENCE_MS = 500;

    /**
     * For a connection that a reload shuts out: a busy client learns of its end by a response,
     * which no request can cross.
     */
    private static final long LAST_REQUEST_MS = 5_000;

    private final EngineOptions options;
    private final Loops loops;
    private final ProcessDoor processDoor;
    private final LoopWorld.WholeProcess process;
    private final List<Map<Class<?>, Object>> loopLocals = new ArrayList<>();
    private final Map<ListenKey, Listener> listeners = new LinkedHashMap<>();

    /** Those of {@link #listenAlways}. */
    private final List<Listener> always = new ArrayList<>();

    private final ReloadMarks reloadMarks = new ReloadMarks();

    private volatile boolean draining;

    /** What the {@code stopping} sample says: also during {@code grace}. */
    private volatile boolean stopping;

    /** Whether every response ends its connection. */
    private volatile boolean closing;

    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile Generation current;

    /** The values of {@link #listeners}, for loops, which must not wait for a lock. */
    private volatile List<Listener> open = List.of();

    /**
     * A configuration with what was made ready for it.
     *
     * @param tls its certificates
     * @param services who else listens: the runtime sockets
     */
    public record Plan(ProxyConfig config, TlsContexts tls, List<Service> services) {
        public Plan {
            services = List.copyOf(services);
        }
    }

    /** An address that is no frontend's, and who takes its connections. */
    public record Service(Bind bind, Admission admission) {}

    /** One configuration with what was made of it. */
    private record Generation(
            RunningProxies proxies,
            List<SessionContext> contexts,
            Map<ListenKey, FrontendDoor> doors,
            Map<ListenKey, Service> services) {

        /** Every address with its bind line and who takes its connections. */
        Map<ListenKey, Service> addresses() {
            Map<ListenKey, Service> all = new LinkedHashMap<>();
            doors.forEach((key, door) -> all.put(key, new Service(door.bind(), door)));
            all.putAll(services);
            return all;
        }
    }

    private ProxyEngine(Plan plan, EngineOptions options) throws BindFailure {
        ProxyConfig config = plan.config();
        this.options = options;
        int wanted = options.loops() > 0 ? options.loops() : config.global().threads();
        this.loops =
                Loops.start(
                        options.transport(),
                        wanted,
                        config.global().tuning().kernel().loops().maxPollEvents());
        this.processDoor =
                new ProcessDoor(config.global(), options.clock(), loops, this::resumeAccepting);
        this.process =
                new LoopWorld.WholeProcess(
                        options.clock(),
                        new ProcessVariables(),
                        processDoor.all().connections(),
                        new AtomicLong(),
                        options.surroundings(),
                        ZoneId.systemDefault());
        loops.all().forEach(_ -> loopLocals.add(new HashMap<>()));
        try {
            this.current = generation(plan);
            setVariables(current);
        } catch (BindFailure failure) {
            loops.stop();
            throw failure;
        }
    }

    /**
     * Binds all addresses; connections wait until {@link #begin}.
     *
     * @throws BindFailure for the first address that cannot be listened on; nothing runs then
     */
    public static ProxyEngine start(Plan plan, EngineOptions options) throws BindFailure {
        return start(plan, options, InheritedSockets.none());
    }

    /** The same with the sockets of a former process, as far as they fit. */
    static ProxyEngine start(Plan plan, EngineOptions options, InheritedSockets inherited)
            throws BindFailure {
        ProxyEngine engine = new ProxyEngine(plan, options);
        try {
            engine.listeners.putAll(engine.bind(engine.current, inherited));
            engine.open = List.copyOf(engine.listeners.values());
        } catch (BindFailure failure) {
            engine.loops.stop();
            throw failure;
        }
        return engine;
    }

    /** Begins to serve. */
    public synchronized void begin() {
        listeners.values().forEach(Listener::begin);
    }

    /**
     * Listens at once on an address that no reload changes, until the very end.
     *
     * @throws BindFailure when it cannot be had
     */
    public synchronized void listenAlways(Service service) throws BindFailure {
        Listener listener =
                loops.listeners()
                        .open(service.bind(), service.admission(), InheritedSockets.none());
        try {
            listener.publish();
        } catch (IOException refused) {
            listener.giveUp();
            throw Listeners.failure(service.bind(), refused);
        }
        listener.begin();
        always.add(listener);
    }

    /** What runs now. */
    public RunningProxies proxies() {
        return current.proxies();
    }

    ProcessVariables variables() {
        return process.variables();
    }

    /** The sessions that run now, those of former configurations included. */
    public SessionDirectory sessions() {
        return new EngineSessions(() -> current.contexts());
    }

    /** A number for a session that is no stream: no other session or request has it. */
    public long nextSessionNumber() {
        return process.requests().getAndIncrement();
    }

    Loops loops() {
        return loops;
    }

    /** Event loops at work. */
    public int loopCount() {
        return loops.all().size();
    }

    /** Connections of the whole process. */
    public int maxConn() {
        return processDoor.maxConnections();
    }

    /** What the process has taken on. */
    public ProcessLoad load() {
        return processDoor;
    }

    /** Whether loops answer and listeners are bound. */
    Liveness liveness() {
        List<Listener> wanted = open;
        int bound = (int) wanted.stream().filter(Listener::isBound).count();
        return new Liveness(loopCount(), loops.answering(LOOP_PATIENCE_MS), wanted.size(), bound);
    }

    /** Changes the limit of the whole process until the next reload. */
    public void maxConn(int limit) {
        processDoor.all().limit(limit);
        resumeAccepting();
    }

    /** Where a frontend listens, in the order of its bind lines. */
    public synchronized List<SocketAddress> addresses(String frontendName) {
        FrontendRuntime frontend =
                Check.present(current.proxies().frontend(frontendName), frontendName);
        return listenersOf(frontend).stream().map(Listener::localAddress).toList();
    }

    /**
     * Replaces the configuration, wholly or not at all: new addresses are bound first, then all
     * loops use the new one; requests in flight end on the old one.
     *
     * @param adopted called when nothing can fail any more and before the first connection finds
     *     the new configuration
     * @throws BindFailure when a new address cannot be bound; the old configuration stays in force
     */
    public void reload(Plan plan, Consumer<RunningProxies> adopted) throws BindFailure {
        reload(plan, InheritedSockets.none(), adopted);
    }

    /** The lines of a plan that nothing listens for yet. */
    synchronized List<Bind> newBinds(Plan plan) {
        List<Bind> binds = new ArrayList<>();
        for (Proxy proxy : plan.config().proxies()) {
            if (proxy.frontend() != null && !proxy.disabled()) {
                binds.addAll(proxy.frontend().binds());
            }
        }
        plan.services().forEach(service -> binds.add(service.bind()));
        binds.removeIf(bind -> listeners.containsKey(ListenKey.of(bind)));
        return binds;
    }

    /** A reload with sockets that were bound elsewhere, as far as they fit. */
    synchronized void reload(Plan plan, InheritedSockets bound, Consumer<RunningProxies> adopted)
            throws BindFailure {
        Check.state(!draining, "a program that ends takes no configuration up");
        Generation next = generation(plan);
        Map<ListenKey, Listener> opened = bind(next, bound);
        boolean done = false;
        try {
            adopted.accept(next.proxies());
            done = true;
        } finally {
            if (!done) {
                opened.values().forEach(Listener::giveUp);
            }
        }
        swap(next, opened);
    }

    private void swap(Generation next, Map<ListenKey, Listener> opened) {
        Generation old = current;
        next.proxies().continueFrom(old.proxies());
        processDoor.use(next.proxies().config().global());
        setVariables(next);
        long firstNew = process.requests().get();
        current = next;
        next.addresses()
                .forEach(
                        (key, address) -> {
                            Listener kept = listeners.get(key);
                            if (kept != null) {
                                kept.reassign(address.admission());
                            }
                        });
        old.doors()
                .forEach(
                        (key, former) -> {
                            FrontendDoor door = next.doors().get(key);
                            if (door != null) {
                                former.replacedBy(door);
                            }
                        });
        opened.values().forEach(Listener::begin);
        listeners.putAll(opened);
        closeAllBut(next.addresses().keySet(), old);
        open = List.copyOf(listeners.values());
        old.proxies().retire();
        closeIdleServers(old);
        for (SessionContext context : next.contexts()) {
            context.loop().execute(() -> SpareExchanges.followReload(context));
        }
        cutOutdated(firstNew);
        endLeftovers(old.proxies());
    }

    /** Bounds what a former configuration still serves; manual 3.1 "hard-stop-after". */
    private void endLeftovers(RunningProxies former) {
        long serial = former.serial();
        long hardStopMs = former.config().global().hardStopAfterMs();
        long spreadMs = former.config().global().process().lifecycle().closeSpreadMs();
        if (spreadMs != Lifecycle.NEVER) {
            eachSessionIn(
                    Math.max(LAST_REQUEST_MS, spreadMs),
                    session -> {
                        if (isShutOut(session, serial)) {
                            session.endWhenIdle();
                        }
                    });
        }
        if (hardStopMs > 0) {
            eachSessionIn(
                    hardStopMs,
                    session -> {
                        boolean outdated =
                                session.number() >= 0
                                        && session.entrance().session().proxies().serial()
                                                == serial;
                        if (outdated || isShutOut(session, serial)) {
                            session.cut();
                        }
                    });
        }
    }

    /** Whether that configuration is the last one that may serve it. */
    private static boolean isShutOut(LiveSession session, long serial) {
        Entrance last = session.entrance().newest();
        return last.isClosed() && last.session().proxies().serial() == serial;
    }

    private void eachSessionIn(long delayMs, Consumer<LiveSession> action) {
        ScheduledFuture<?> _ =
                loops.all()
                        .getFirst()
                        .executor()
                        .schedule(() -> eachSession(action), delayMs, TimeUnit.MILLISECONDS);
    }

    /** Manual 3.1 "mworker-max-reloads". */
    private void cutOutdated(long firstNew) {
        long oldestKept =
                reloadMarks.reloaded(
                        firstNew, proxies().config().global().process().lifecycle().maxReloads());
        if (oldestKept > 0) {
            eachSession(
                    session -> {
                        if (session.number() >= 0 && session.number() < oldestKept) {
                            session.cut();
                        }
                    });
        }
    }

    /** {@code set-var} in {@code global}. */
    private static void setVariables(Generation generation) {
        List<HttpAction.SetVariable> variables =
                generation.proxies().config().global().processVariables();
        if (!variables.isEmpty()) {
            StreamWorld world = generation.contexts().getFirst().world();
            HttpRules.setVariables(variables, new Stream(world, new HttpHead(), new HttpHead()));
        }
    }

    /** {@code set var} of the runtime socket. */
    void set(HttpAction.SetVariable variable) {
        SessionContext context = current.contexts().getFirst();
        context.loop()
                .run(
                        () ->
                                HttpRules.setVariables(
                                        List.of(variable),
                                        new Stream(
                                                context.world(), new HttpHead(), new HttpHead())));
    }

    private void closeAllBut(Set<ListenKey> wanted, Generation old) {
        listeners
                .entrySet()
                .removeIf(
                        entry -> {
                            boolean gone = !wanted.contains(entry.getKey());
                            if (gone) {
                                closeDoor(old, entry.getKey());
                                entry.getValue().close();
                            }
                            return gone;
                        });
    }

    private static void closeDoor(Generation generation, ListenKey key) {
        FrontendDoor door = generation.doors().get(key);
        if (door != null) {
            door.close();
        }
    }

    /** Idle connections to servers of a former configuration are of no more use. */
    private static void closeIdleServers(Generation old) {
        for (BackendRuntime backend : old.proxies().backends()) {
            backend.servers().forEach(ServerPool::closeIdle);
        }
    }

    /**
     * Stops listening, lets every request and session end, then stops ({@code SIGUSR1}). Returns at
     * once; see {@link #awaitEnd}.
     *
     * @param hardStopAfterMs what has not ended by then is cut; 0 for no limit
     */
    public synchronized void drain(long hardStopAfterMs) {
        if (draining) {
            return;
        }
        draining = true;
        closeListeners();
        endKeptConnections();
        processDoor.all().whenEmpty(() -> Thread.ofVirtual().start(this::stop));
        if (hardStopAfterMs > 0) {
            ScheduledFuture<?> _ =
                    loops.all()
                            .getFirst()
                            .executor()
                            .schedule(
                                    () -> Thread.ofVirtual().start(this::stop),
                                    hardStopAfterMs,
                                    TimeUnit.MILLISECONDS);
        }
    }

    /** A soft stop will come; until then all goes on ({@code grace}). */
    void announceStop() {
        stopping = true;
    }

    /** Manual 3.1 "close-spread-time". */
    private void endKeptConnections() {
        long spreadMs = proxies().config().global().process().lifecycle().closeSpreadMs();
        if (spreadMs == 0) {
            closing = true;
            eachSession(LiveSession::endWhenIdle);
        } else if (spreadMs != Lifecycle.NEVER) {
            for (SessionContext context : current.contexts()) {
                Loop loop = context.loop();
                loop.execute(() -> LiveSessions.of(context).endWithin(spreadMs, loop));
                // For those that were still shaking hands.
                var _ =
                        loop.executor()
                                .schedule(() -> closing = true, spreadMs, TimeUnit.MILLISECONDS);
            }
        }
    }

    /** Copies of all listening sockets for a process that takes over; the caller closes them. */
    synchronized List<Integer> copyListeningSockets() throws IOException {
        return SocketTransfer.copies(open);
    }

    /** Ends at once. */
    public synchronized void stop() {
        if (ended.getCount() == 0) {
            return;
        }
        draining = true;
        closeListeners();
        always.forEach(Listener::close);
        for (SessionContext context : current.contexts()) {
            context.loop().run(() -> LiveSessions.of(context).forEach(LiveSession::cut));
        }
        closeIdleServers(current);
        loops.stop();
        ended.countDown();
    }

    private void closeListeners() {
        open = List.of();
        listeners.values().forEach(Listener::close);
        listeners.clear();
    }

    /** Ends every session that is served by that server, and its idle connections. */
    public void shutDownSessions(ServerRuntime server, ErrorKind reason) {
        eachSession(session -> session.shutDownIfOn(server, reason));
        closeIdle(server);
    }

    /** Closes the idle connections to a server. */
    void closeIdle(ServerRuntime server) {
        ServerPool.closeIdle(server);
    }

    /** Stops accepting on a frontend and keeps its sockets ({@code disable frontend}). */
    public synchronized void pause(FrontendRuntime frontend) {
        frontend.state(FrontendRuntime.State.PAUSED);
        listenersOf(frontend).forEach(Listener::pause);
    }

    /** Ends a {@link #pause}, unless one of the ports has been taken meanwhile. */
    public synchronized boolean unpause(FrontendRuntime frontend) {
        boolean all = true;
        for (Listener listener : listenersOf(frontend)) {
            all &= listener.unpause();
        }
        if (all) {
            frontend.state(FrontendRuntime.State.OPEN);
        }
        return all;
    }

    /** Stops listening for good ({@code shutdown frontend}); its connections stay. */
    public synchronized void shutDown(FrontendRuntime frontend) {
        frontend.state(FrontendRuntime.State.STOPPED);
        for (Bind bind : frontend.part().binds()) {
            ListenKey key = ListenKey.of(bind);
            Listener listener = listeners.remove(key);
            if (listener != null) {
                closeDoor(current, key);
                listener.close();
            }
        }
        open = List.copyOf(listeners.values());
    }

    private synchronized List<Listener> listenersOf(FrontendRuntime frontend) {
        List<Listener> found = new ArrayList<>();
        for (Bind bind : frontend.part().binds()) {
            Listener listener = listeners.get(ListenKey.of(bind));
            if (listener != null) {
                found.add(listener);
            }
        }
        return found;
    }

    private void eachSession(Consumer<LiveSession> action) {
        for (SessionContext context : current.contexts()) {
            context.loop().execute(() -> LiveSessions.of(context).forEach(action));
        }
    }

    /** Waits until the engine has stopped. */
    public void awaitEnd() throws InterruptedException {
        ended.await();
    }

    private Generation generation(Plan plan) throws BindFailure {
        ProxyConfig config = plan.config();
        RunningProxies proxies =
                new RunningProxies(
                        config,
                        ProcessDoor.maxConn(config.global()),
                        options.clock(),
                        loops.all().size(),
                        plan.tls());
        Connections connections =
                new Connections(
                        options.transport(),
                        loops.allocator(),
                        config.global().tuning().bufferSizeBytes(),
                        this::tlsOpened);
        List<SessionContext> contexts = new ArrayList<>();
        for (Loop loop : loops.all()) {
            ProgramFacts facts =
                    new ProgramFacts(
                            config, loops.all().size(), loop.index(), () -> stopping || draining);
            LoopWorld world = new LoopWorld(loop, process, proxies, facts);
            contexts.add(
                    new SessionContext(
                            loop,
                            world,
                            proxies,
                            plan.tls(),
                            connections,
                            options.services(),
                            loopLocals.get(loop.index()),
                            () -> closing));
        }
        Map<ListenKey, FrontendDoor> doors = doors(proxies, contexts);
        return new Generation(proxies, contexts, doors, services(plan, doors.keySet()));
    }

    private static Map<ListenKey, Service> services(Plan plan, Set<ListenKey> taken)
            throws BindFailure {
        Map<ListenKey, Service> services = new LinkedHashMap<>();
        for (Service service : plan.services()) {
            ListenKey key = ListenKey.of(service.bind());
            if (taken.contains(key) || services.putIfAbsent(key, service) != null) {
                throw new BindFailure(
                        service.bind().position(),
                        service.bind().endpoint().text(),
                        "another line of the configuration listens there");
            }
        }
        return services;
    }

    private Map<ListenKey, FrontendDoor> doors(
            RunningProxies proxies, List<SessionContext> contexts) {
        Map<ListenKey, FrontendDoor> doors = new LinkedHashMap<>();
        for (FrontendRuntime frontend : proxies.frontends()) {
            if (frontend.config().disabled()) {
                continue;
            }
            for (ListenerRuntime listener : frontend.listeners()) {
                FrontendDoor door =
                        new FrontendDoor(processDoor, listener, contexts, this::resumeAccepting);
                doors.put(ListenKey.of(listener.bind()), door);
            }
        }
        return doors;
    }

    /** Opens what is not open yet; nothing of it accepts, and unix sockets have their paths. */
    private Map<ListenKey, Listener> bind(Generation next, InheritedSockets inherited)
            throws BindFailure {
        Map<ListenKey, Listener> opened = new LinkedHashMap<>();
        boolean done = false;
        try {
            for (Map.Entry<ListenKey, Service> entry : next.addresses().entrySet()) {
                if (!listeners.containsKey(entry.getKey())) {
                    Service address = entry.getValue();
                    Listener listener =
                            loops.listeners().open(address.bind(), address.admission(), inherited);
                    opened.put(entry.getKey(), listener);
                }
            }
            publish(next, opened);
            done = true;
            return opened;
        } finally {
            if (!done) {
                opened.values().forEach(Listener::giveUp);
            }
        }
    }

    private static void publish(Generation next, Map<ListenKey, Listener> opened)
            throws BindFailure {
        for (Map.Entry<ListenKey, Listener> entry : opened.entrySet()) {
            try {
                entry.getValue().publish();
            } catch (IOException refused) {
                Bind bind =
                        Check.present(next.addresses().get(entry.getKey()), "new address").bind();
                throw Listeners.failure(bind, refused);
            }
        }
    }

    private void tlsOpened(Channel toServer) {
        processDoor.tlsOpened();
        var _ = toServer.closeFuture().addListener(_ -> processDoor.tlsClosed());
    }

    private void resumeAccepting() {
        // The loops ask each listener's admission again; those without a place go on waiting.
        open.forEach(Listener::resume);
    }
}
