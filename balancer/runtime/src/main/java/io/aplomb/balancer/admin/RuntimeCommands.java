package io.aplomb.balancer.admin;

import io.aplomb.balancer.admin.dynamic.ServerChanges;
import io.aplomb.balancer.admin.httpclient.SingleRequest;
import io.aplomb.balancer.expr.value.Octets;
import io.aplomb.balancer.model.RefusedChangeException;
import io.aplomb.balancer.model.StatsSocket.Level;
import io.aplomb.balancer.observability.log.Rings;
import io.aplomb.balancer.observability.stats.ServerControl;
import io.aplomb.balancer.observability.stats.SnapshotReader;
import io.aplomb.balancer.routing.stick.StickTable;
import io.aplomb.balancer.routing.stick.TableCommands;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.FrontendRuntime;
import io.aplomb.balancer.state.FrontendRuntime.ListenerRuntime;
import io.aplomb.balancer.state.RunningProxies;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.balancer.tls.TlsCommands;
import io.aplomb.balancer.tls.TlsSessionFacts;
import io.aplomb.balancer.tls.acme.CertificateRenewals;
import io.aplomb.balancer.upstream.dns.NameServerFigures;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Dispatcher for the runtime API commands, with the responses of HAProxy 2.6 (management guide 9.3). Performs no socket I/O. Thread-safe. */
public final class RuntimeCommands {

    static final String DENIED = "Permission denied\n";

    /** Marker at the end of a line that announces a payload, which ends at an empty line. */
    static final String PAYLOAD = "<<";

    private final Surroundings around;
    private final ShowCommands show;
    private final CheckCommands checks;
    private final ServerCommands servers;
    private final FrontendCommands frontends;
    private final SessionCommands sessions;
    private final EventCommands events;
    private final Callers callers = new Callers();
    private final SettingCommands settings;
    private volatile String startupLogs = "";

    /** The components that the commands inspect and change. @param running the active configuration @param tables its stick tables @param nameServers name server metrics by {@code resolvers} section @param tls the certificate commands @param renewals the ACME certificate renewals @param peers runs {@code show peers} with the given arguments @param rings the ring buffers of log lines @param changes adds and deletes servers of the active configuration */
    public record Surroundings(
            Supplier<RunningProxies> running,
            Supplier<Collection<StickTable>> tables,
            SnapshotReader statistics,
            ServerControl control,
            ProcessControl process,
            SessionDirectory sessions,
            Supplier<Map<String, List<NameServerFigures>>> nameServers,
            TlsCommands tls,
            CertificateRenewals renewals,
            Function<List<String>, String> peers,
            Rings rings,
            Diagnosis diagnosis,
            Supplier<ServerChanges> changes,
            String version) {}

    public RuntimeCommands(Surroundings around) {
        this.around = around;
        this.settings = new SettingCommands(around);
        this.show = new ShowCommands(around);
        this.checks = new CheckCommands(around);
        this.servers = new ServerCommands(around, checks);
        this.frontends = new FrontendCommands(around);
        this.events = new EventCommands(around.rings());
        this.sessions = new SessionCommands(around, callers);
    }

    /** Returns the registry of clients connected to the runtime sockets. */
    Callers callers() {
        return callers;
    }

    /** Returns {@code tune.bufsize}. A longer line, including its payload, closes the connection. */
    int maxLineBytes() {
        return around.running().get().config().global().tuning().bufferSizeBytes();
    }

    ProcessControl process() {
        return around.process();
    }

    /** Sets the output of {@code show startup-logs}. */
    public void startupLogs(String lines) {
        startupLogs = lines;
    }

    /** Allocates the session number for a new runtime socket client. */
    long nextSessionNumber() {
        return around.process().nextSessionNumber();
    }

    /** Returns the current time on the clock used by {@link Callers}, in milliseconds. */
    long nowMs() {
        return around.control().nowMs();
    }

    /** Runs a line of semicolon-separated commands. If the line ends with {@code <<}, the payload of the last command follows it. @return the responses, each terminated by an empty line */
    public String run(String line, CommandSession session) {
        StringBuilder out = new StringBuilder();
        int end = line.indexOf(PAYLOAD + "\n");
        String payload = end < 0 ? null : line.substring(end + PAYLOAD.length() + 1);
        List<String> commands = CommandSyntax.commands(end < 0 ? line : line.substring(0, end));
        for (int i = 0; i < commands.size() && !session.ended(); i++) {
            boolean last = i == commands.size() - 1;
            String answer =
                    runOne(CommandSyntax.words(commands.get(i)), last ? payload : null, session);
            if (!session.ended()) {
                out.append(answer).append('\n');
            }
        }
        return out.toString();
    }

    private String runOne(List<String> line, @Nullable String payload, CommandSession session) {
        for (Command command : Command.values()) {
            if (command.isIn(line)) {
                List<String> rest = line.subList(command.words().size(), line.size());
                String answer =
                        command.isAboutSamples()
                                ? attemptOnOctets(command, rest, payload, session)
                                : attempt(command, rest, payload, session);
                return Severities.mark(command, answer, session.severityOutput());
            }
        }
        return Severities.mark(Command.HELP, Help.unknown(line, session), session.severityOutput());
    }

    /** Runs a command whose arguments are compared with traffic. Clients send UTF-8, whereas samples hold one byte per character. */
    private String attemptOnOctets(
            Command command, List<String> rest, @Nullable String payload, CommandSession session) {
        List<String> words = rest.stream().map(Octets::encodeUtf8).toList();
        String lines = payload == null ? null : Octets.encodeUtf8(payload);
        return Octets.decodeUtf8(attempt(command, words, lines, session));
    }

    private String attempt(
            Command command, List<String> rest, @Nullable String payload, CommandSession session) {
        if (command.isForExperts() && !session.isIn(Command.EXPERT_MODE)) {
            return "This command is restricted to expert mode only.\n";
        }
        try {
            return session.isAtLeast(needed(command))
                    ? run(command, rest, payload, session)
                    : DENIED;
        } catch (RefusedChangeException refused) {
            return refused.reason();
        }
    }

    /** Returns the level that a command requires (management guide 9.3, "level"). As in HAProxy, the default is admin. */
    private static Level needed(Command command) {
        return switch (command) {
            case SHOW_BACKEND,
                    SHOW_CLI_LEVEL,
                    SHOW_HEALTH,
                    SHOW_INFO,
                    SHOW_PEERS,
                    SHOW_RESOLVERS,
                    SHOW_SCHEMA,
                    SHOW_SERVERS_CONN,
                    SHOW_SERVERS_STATE,
                    SHOW_STAT,
                    SHOW_TABLE,
                    SHOW_VERSION,
                    GET_WEIGHT,
                    ADD_ACL,
                    ADD_MAP,
                    CLEAR_ACL,
                    CLEAR_MAP,
                    COMMIT_ACL,
                    COMMIT_MAP,
                    DEL_ACL,
                    DEL_MAP,
                    GET_ACL,
                    GET_MAP,
                    PREPARE_ACL,
                    PREPARE_MAP,
                    SET_MAP,
                    SHOW_ACL,
                    SHOW_EVENTS,
                    SHOW_MAP,
                    SET_TIMEOUT,
                    USER,
                    HELP,
                    PROMPT,
                    QUIT ->
                    Level.USER;
            case SHOW_SSL_CA, SHOW_SSL_CERT, SHOW_SSL_CRL, SHOW_SSL_OCSP -> Level.OPERATOR;
            case SHOW_ENV, SHOW_ERRORS, SHOW_SESS, CLEAR_COUNTERS -> Level.OPERATOR;
            case SET_SEVERITY_OUTPUT, SHOW_TRACE, SHOW_CLI_SOCKETS, SHOW_POOLS -> Level.USER;
            case CLEAR_TABLE, SET_TABLE, TRACE -> Level.OPERATOR;
            case OPERATOR, GET_VAR, SET_VAR, SHOW_STARTUP_LOGS -> Level.OPERATOR;
            case SHOW_ACTIVITY, SHOW_FD, SHOW_LIBS, SHOW_TASKS, SHOW_THREADS -> Level.OPERATOR;
            default -> Level.ADMIN;
        };
    }

    private String run(
            Command command, List<String> rest, @Nullable String payload, CommandSession session)
            throws RefusedChangeException {
        return switch (command) {
            case ADD_ACL -> acls().add(rest, payload);
            case ADD_MAP -> maps().add(rest, payload);
            case CLEAR_ACL -> acls().clear(rest);
            case CLEAR_MAP -> maps().clear(rest);
            case COMMIT_ACL -> acls().commit(rest);
            case COMMIT_MAP -> maps().commit(rest);
            case DEL_ACL -> acls().delete(rest);
            case DEL_MAP -> maps().delete(rest);
            case GET_ACL -> acls().get(rest);
            case GET_MAP -> maps().get(rest);
            case PREPARE_ACL -> acls().prepare(rest);
            case PREPARE_MAP -> maps().prepare(rest);
            case SET_MAP -> maps().change(rest);
            case SHOW_ACL -> acls().show(rest);
            case SHOW_MAP -> maps().show(rest);
            case CLEAR_COUNTERS -> clearCounters(rest, session);
            case CLEAR_TABLE -> tables().clear(rest);
            case SET_TABLE -> tables().set(rest);
            case SHOW_TABLE -> showTable(rest, session);
            case DISABLE_FRONTEND -> frontends.disable(rest);
            case ENABLE_FRONTEND -> frontends.enable(rest);
            case SHUTDOWN_FRONTEND -> frontends.shutdown(rest);
            case SET_MAXCONN_FRONTEND -> frontends.setMaxConn(rest);
            case SET_RATE_LIMIT -> frontends.setRateLimit(rest);
            case SET_MAXCONN_GLOBAL -> frontends.setGlobalMaxConn(rest);
            case DISABLE_AGENT -> checks.disableAgent(rest);
            case ENABLE_AGENT -> checks.enableAgent(rest);
            case DISABLE_HEALTH -> checks.disableHealth(rest);
            case ENABLE_HEALTH -> checks.enableHealth(rest);
            case DISABLE_SERVER -> servers.disable(rest);
            case ENABLE_SERVER -> servers.enable(rest);
            case GET_WEIGHT -> servers.getWeight(rest);
            case SET_WEIGHT -> servers.setWeight(rest);
            case SET_SERVER -> servers.set(rest);
            case SET_MAXCONN_SERVER -> servers.setMaxConn(rest);
            case SHUTDOWN_SESSION -> sessions.shutDown(rest);
            case SHUTDOWN_SESSIONS -> servers.shutdownSessions(rest);
            case SHOW_BACKEND -> show.backends();
            case SHOW_CACHE -> show.caches();
            case SHOW_ENV -> show.environment(rest);
            case SHOW_ERRORS -> show.errors(rest);
            case SHOW_EVENTS -> events.show(rest, session);
            case SHOW_HEALTH -> around.process().liveness().text();
            case SHOW_INFO -> show.info(rest);
            case SHOW_PEERS -> around.peers().apply(rest);
            case SHOW_RESOLVERS -> ResolverText.of(around.nameServers().get(), rest);
            case SHOW_SCHEMA -> show.schema();
            case SHOW_SERVERS_CONN -> show.serverConnections(rest);
            case SHOW_SERVERS_STATE -> show.serverStates(rest);
            case SHOW_SESS -> sessions.show(rest);
            case SHOW_STAT -> show.statistics(rest);
            case SHOW_VERSION -> around.version() + "\n";
            case SHOW_CLI_LEVEL, SET_TIMEOUT, OPERATOR, USER, HELP, PROMPT, QUIT ->
                    ofSession(command, rest, session);
            default -> ofProcess(command, rest, payload, session);
        };
    }

    private String ofProcess(
            Command command, List<String> rest, @Nullable String payload, CommandSession session)
            throws RefusedChangeException {
        return switch (command) {
            case GET_VAR -> settings.getVariable(rest);
            case SET_VAR -> settings.setVariable(rest, session);
            case EXPERIMENTAL_MODE, EXPERT_MODE -> SettingCommands.mode(command, rest, session);
            case SET_SEVERITY_OUTPUT -> SettingCommands.severityOutput(rest, session);
            case SHOW_ACTIVITY -> MachineText.activity();
            case SHOW_CLI_SOCKETS -> show.sockets();
            case SHOW_FD -> MachineText.descriptors(rest);
            case SHOW_LIBS -> MachineText.libraries();
            case SHOW_POOLS -> MachineText.pools();
            case SET_PROFILING -> ProfilingCommands.set(around.process(), rest);
            case SHOW_PROFILING -> ProfilingCommands.show(around.process().profiles(), rest);
            case SHOW_STARTUP_LOGS -> startupLogs;
            case SHOW_THREADS -> MachineText.threads();
            default -> ofDiagnosis(command, rest, payload);
        };
    }

    /** Runs {@code show table}. Keys may be addresses, cookies or tokens, so level {@code user} sees only their number. */
    private String showTable(List<String> rest, CommandSession session) {
        if (rest.isEmpty() || session.isAtLeast(Level.OPERATOR)) {
            return tables().show(rest);
        }
        return rest.size() > 1 && rest.get(1).equals("key")
                ? DENIED
                : tables().showHeader(rest.getFirst());
    }

    private String ofDiagnosis(Command command, List<String> rest, @Nullable String payload)
            throws RefusedChangeException {
        TraceCommands traces = new TraceCommands(around.diagnosis().traces(), around.rings());
        DebugCommands debug = new DebugCommands(around.diagnosis());
        if (command.words().getFirst().equals("debug")) {
            around.diagnosis().debugCommands().increment();
        }
        return switch (command) {
            case TRACE -> traces.trace(rest);
            case SHOW_TRACE -> traces.show(rest);
            case SHOW_TASKS -> debug.tasks();
            case DEBUG_DELAY -> DebugCommands.delay(rest);
            case DEBUG_LOG -> debug.log(rest);
            case DEBUG_LOOP -> debug.loop(rest);
            case DEBUG_WRITE -> DebugCommands.write(rest);
            case HTTP_CLIENT ->
                    SingleRequest.run(around.running().get().config().httpClient(), rest, payload);
            default -> ofChange(command, rest, payload);
        };
    }

    private String ofChange(Command command, List<String> rest, @Nullable String payload)
            throws RefusedChangeException {
        return switch (command) {
            case DISABLE_DYNAMIC_COOKIE -> settings.enableCookies(rest, false);
            case ENABLE_DYNAMIC_COOKIE -> settings.enableCookies(rest, true);
            case SET_DYNAMIC_COOKIE_KEY -> settings.setCookieKey(rest);
            case ADD_SERVER -> members().addServer(rest);
            case DEL_SERVER -> members().deleteServer(rest);
            case ADD_BACKEND -> members().addBackend(rest);
            case DEL_BACKEND -> members().deleteBackend(rest);
            case PUBLISH_BACKEND -> members().publish(rest, true);
            case UNPUBLISH_BACKEND -> members().publish(rest, false);
            default -> ofTls(command, rest, payload);
        };
    }

    private MembershipCommands members() {
        return new MembershipCommands(around.changes().get());
    }

    private String ofTls(Command command, List<String> rest, @Nullable String payload) {
        return switch (command) {
            case ACME_RENEW -> around.renewals().renew(rest);
            case ACME_STATUS -> around.renewals().status();
            case ABORT_SSL_CA -> around.tls().authorities().abort(rest);
            case ABORT_SSL_CERT -> around.tls().certificates().abort(rest);
            case ABORT_SSL_CRL -> around.tls().revocations().abort(rest);
            case ADD_SSL_CRT_LIST -> around.tls().lists().add(rest, payload);
            case COMMIT_SSL_CA -> around.tls().authorities().commit(rest);
            case COMMIT_SSL_CERT -> around.tls().certificates().commit(rest);
            case COMMIT_SSL_CRL -> around.tls().revocations().commit(rest);
            case DEL_SSL_CERT -> around.tls().certificates().delete(rest);
            case DEL_SSL_CRT_LIST -> around.tls().lists().delete(rest);
            case NEW_SSL_CERT -> around.tls().certificates().create(rest);
            case SET_SSL_CA -> around.tls().authorities().set(rest, payload);
            case SET_SSL_CERT -> around.tls().certificates().set(rest, payload);
            case SET_SSL_CRL -> around.tls().revocations().set(rest, payload);
            case SHOW_SSL_CA -> around.tls().authorities().show(rest);
            case SHOW_SSL_CERT -> around.tls().certificates().show(rest);
            case SHOW_SSL_CRL -> around.tls().revocations().show(rest);
            case SHOW_SSL_CRT_LIST -> around.tls().lists().show(rest);
            case DEL_SSL_CA -> around.tls().authorities().delete(rest);
            case DEL_SSL_CRL -> around.tls().revocations().delete(rest);
            case NEW_SSL_CA -> around.tls().authorities().create(rest);
            case NEW_SSL_CRL -> around.tls().revocations().create(rest);
            case SET_SSL_OCSP -> around.tls().ocsp().set(rest, payload);
            case SET_SSL_TLS_KEY -> around.tls().ticketKeys().set(rest);
            case SHOW_SSL_OCSP -> around.tls().ocsp().show(rest);
            case SHOW_SSL_PROVIDERS ->
                    "Loaded providers : \n\t- " + TlsSessionFacts.implementation() + "\n";
            case SHOW_TLS_KEYS -> around.tls().ticketKeys().show(rest);
            default -> throw new IllegalArgumentException("not a TLS command: " + command);
        };
    }

    private static String ofSession(Command command, List<String> rest, CommandSession session) {
        switch (command) {
            case SHOW_CLI_LEVEL -> {
                return session.level().name().toLowerCase(java.util.Locale.ROOT) + "\n";
            }
            case HELP -> {
                return Help.about(rest, session);
            }
            case SET_TIMEOUT -> {
                return setTimeout(rest, session);
            }
            case OPERATOR -> session.lowerTo(Level.OPERATOR);
            case USER -> session.lowerTo(Level.USER);
            case PROMPT -> session.togglePrompt();
            case QUIT -> session.end();
            default -> throw new IllegalArgumentException("not a session command: " + command);
        }
        return "";
    }

    private static String setTimeout(List<String> rest, CommandSession session) {
        if (rest.isEmpty() || !rest.getFirst().equals("cli")) {
            return "'set timeout' only supports 'cli'.\n";
        }
        if (rest.size() < 2) {
            return "Expects an integer value.\n";
        }
        Long seconds = Numbers.seconds(rest.get(1));
        if (seconds == null) {
            return "Invalid timeout value.\n";
        }
        session.timeoutSeconds(seconds);
        return "";
    }

    private PatternCommands acls() {
        return new PatternCommands(around.running().get().config().patterns(), false);
    }

    private PatternCommands maps() {
        return new PatternCommands(around.running().get().config().patterns(), true);
    }

    private TableCommands tables() {
        return new TableCommands(around.tables().get());
    }

    private String clearCounters(List<String> rest, CommandSession session) {
        boolean all = !rest.isEmpty() && rest.getFirst().equals("all");
        if (all && !session.isAtLeast(Level.ADMIN)) {
            return DENIED;
        }
        RunningProxies running = around.running().get();
        for (FrontendRuntime frontend : running.frontends()) {
            frontend.clearMaxima();
            frontend.listeners().forEach(listener -> listener.gauge().clearMaximum());
            if (all) {
                frontend.counters().clear();
                frontend.listeners().stream()
                        .map(ListenerRuntime::counters)
                        .forEach(counters -> counters.clear());
            }
        }
        for (BackendRuntime backend : running.backends()) {
            backend.clearMaxima();
            if (all) {
                backend.counters().clear();
                backend.times().clear();
                for (ServerRuntime server : backend.servers()) {
                    server.counters().clear();
                    server.times().clear();
                }
            }
        }
        return "";
    }
}
