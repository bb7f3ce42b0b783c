package io.aplomb.balancer.admin;

import io.aplomb.balancer.admin.dynamic.ServerChanges;
import io.aplomb.balancer.admin.httpclient.SingleRequest;
import io.aplomb.balancer.expr.value.ByteStrings;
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
import io.aplomb.balancer.upstream.dns.NameServerMetrics;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Dispatcher for the runtime API commands, with the responses of HAProxy 2.6 (management guide
 * 9.3). Performs no socket I/O. Thread-safe.
 */
public final class RuntimeCommands {

    static final String DENIED = "Permission denied\n";

    /** Marker at the end of a line that announces a payload, which ends at an empty line. */
    static final String PAYLOAD = "<<";

    private final Context context;
    private final ShowCommands show;
    private final CheckCommands checks;
    private final ServerCommands servers;
    private final FrontendCommands frontends;
    private final SessionCommands sessions;
    private final EventCommands events;
    private final RuntimeClients clients = new RuntimeClients();
    private final SettingCommands settings;
    private volatile String startupLogs = "";

    /**
     * The components that the commands inspect and change.
     *
     * @param running the active configuration
     * @param tables its stick tables
     * @param nameServers name server metrics by {@code resolvers} section
     * @param tls the certificate commands
     * @param renewals the ACME certificate renewals
     * @param peers runs {@code show peers} with the given arguments
     * @param rings the ring buffers of log lines
     * @param changes adds and deletes servers of the active configuration
     */
    public record Context(
            Supplier<RunningProxies> running,
            Supplier<Collection<StickTable>> tables,
            SnapshotReader statistics,
            ServerControl control,
            ProcessControl process,
            SessionDirectory sessions,
            Supplier<Map<String, List<NameServerMetrics>>> nameServers,
            TlsCommands tls,
            CertificateRenewals renewals,
            Function<List<String>, String> peers,
            Rings rings,
            DebugContext debug,
            Supplier<ServerChanges> changes,
            String version) {}

    public RuntimeCommands(Context context) {
        this.context = context;
        this.settings = new SettingCommands(context);
        this.show = new ShowCommands(context);
        this.checks = new CheckCommands(context);
        this.servers = new ServerCommands(context, checks);
        this.frontends = new FrontendCommands(context);
        this.events = new EventCommands(context.rings());
        this.sessions = new SessionCommands(context, clients);
    }

    /** Returns the registry of clients connected to the runtime sockets. */
    RuntimeClients clients() {
        return clients;
    }

    /**
     * Returns {@code tune.bufsize}. A longer line, including its payload, closes the connection.
     */
    int maxLineBytes() {
        return context.running().get().config().global().tuning().bufferSizeBytes();
    }

    ProcessControl process() {
        return context.process();
    }

    /** Sets the output of {@code show startup-logs}. */
    public void startupLogs(String lines) {
        startupLogs = lines;
    }

    /** Allocates the session number for a new runtime socket client. */
    long nextSessionNumber() {
        return context.process().nextSessionNumber();
    }

    /** Returns the current time on the clock used by {@link RuntimeClients}, in milliseconds. */
    long nowMs() {
        return context.control().nowMs();
    }

    /**
     * Runs a line of semicolon-separated commands. If the line ends with {@code <<}, the payload of
     * the last command follows it.
     *
     * @return the responses, each terminated by an empty line
     */
    public String run(String line, CommandSession session) {
        StringBuilder out = new StringBuilder();
        int end = line.indexOf(PAYLOAD + "\n");
        String payload = end < 0 ? null : line.substring(end + PAYLOAD.length() + 1);
        List<String> commands = CommandSyntax.commands(end < 0 ? line : line.substring(0, end));
        for (int i = 0; i < commands.size() && !session.ended(); i++) {
            boolean last = i == commands.size() - 1;
            String response =
                    runOne(CommandSyntax.tokens(commands.get(i)), last ? payload : null, session);
            if (!session.ended()) {
                out.append(response).append('\n');
            }
        }
        return out.toString();
    }

    private String runOne(List<String> line, @Nullable String payload, CommandSession session) {
        for (Command command : Command.values()) {
            if (command.matches(line)) {
                List<String> arguments = line.subList(command.keywords().size(), line.size());
                String response =
                        command.handlesSamples()
                                ? attemptOnBytes(command, arguments, payload, session)
                                : attempt(command, arguments, payload, session);
                return Severities.mark(command, response, session.severityOutput());
            }
        }
        String refusal =
                UnsupportedCommands.refusal(line).orElseGet(() -> Help.unknown(line, session));
        return Severities.mark(Command.HELP, refusal, session.severityOutput());
    }

    /**
     * Runs a command whose arguments are compared with traffic. Clients send UTF-8, whereas samples
     * hold one byte per character.
     */
    private String attemptOnBytes(
            Command command,
            List<String> arguments,
            @Nullable String payload,
            CommandSession session) {
        List<String> encodedArguments = arguments.stream().map(ByteStrings::encodeUtf8).toList();
        String lines = payload == null ? null : ByteStrings.encodeUtf8(payload);
        return ByteStrings.decodeUtf8(attempt(command, encodedArguments, lines, session));
    }

    private String attempt(
            Command command,
            List<String> arguments,
            @Nullable String payload,
            CommandSession session) {
        if (command.requiresExpertMode() && !session.isModeEnabled(Command.EXPERT_MODE)) {
            return "This command is restricted to expert mode only.\n";
        }
        try {
            return session.isAtLeast(requiredLevel(command))
                    ? run(command, arguments, payload, session)
                    : DENIED;
        } catch (RefusedChangeException refused) {
            return refused.reason();
        }
    }

    /**
     * Returns the level that a command requires (management guide 9.3, "level"). As in HAProxy, the
     * default is admin.
     */
    private static Level requiredLevel(Command command) {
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
            case SET_SEVERITY_OUTPUT, SHOW_CLI_SOCKETS -> Level.USER;
            case CLEAR_TABLE, SET_TABLE -> Level.OPERATOR;
            case OPERATOR, GET_VAR, SET_VAR, SHOW_STARTUP_LOGS -> Level.OPERATOR;
            case SHOW_ACTIVITY, SHOW_TASKS, SHOW_THREADS -> Level.OPERATOR;
            default -> Level.ADMIN;
        };
    }

    private String run(
            Command command,
            List<String> arguments,
            @Nullable String payload,
            CommandSession session)
            throws RefusedChangeException {
        return switch (command) {
            case ADD_ACL -> acls().add(arguments, payload);
            case ADD_MAP -> maps().add(arguments, payload);
            case CLEAR_ACL -> acls().clear(arguments);
            case CLEAR_MAP -> maps().clear(arguments);
            case COMMIT_ACL -> acls().commit(arguments);
            case COMMIT_MAP -> maps().commit(arguments);
            case DEL_ACL -> acls().delete(arguments);
            case DEL_MAP -> maps().delete(arguments);
            case GET_ACL -> acls().get(arguments);
            case GET_MAP -> maps().get(arguments);
            case PREPARE_ACL -> acls().prepare(arguments);
            case PREPARE_MAP -> maps().prepare(arguments);
            case SET_MAP -> maps().change(arguments);
            case SHOW_ACL -> acls().show(arguments);
            case SHOW_MAP -> maps().show(arguments);
            case CLEAR_COUNTERS -> clearCounters(arguments, session);
            case CLEAR_TABLE -> tables().clear(arguments);
            case SET_TABLE -> tables().set(arguments);
            case SHOW_TABLE -> showTable(arguments, session);
            case DISABLE_FRONTEND -> frontends.disable(arguments);
            case ENABLE_FRONTEND -> frontends.enable(arguments);
            case SHUTDOWN_FRONTEND -> frontends.shutdown(arguments);
            case SET_MAXCONN_FRONTEND -> frontends.setMaxConn(arguments);
            case SET_RATE_LIMIT -> frontends.setRateLimit(arguments);
            case SET_MAXCONN_GLOBAL -> frontends.setGlobalMaxConn(arguments);
            case DISABLE_AGENT -> checks.disableAgent(arguments);
            case ENABLE_AGENT -> checks.enableAgent(arguments);
            case DISABLE_HEALTH -> checks.disableHealth(arguments);
            case ENABLE_HEALTH -> checks.enableHealth(arguments);
            case DISABLE_SERVER -> servers.disable(arguments);
            case ENABLE_SERVER -> servers.enable(arguments);
            case GET_WEIGHT -> servers.getWeight(arguments);
            case SET_WEIGHT -> servers.setWeight(arguments);
            case SET_SERVER -> servers.set(arguments);
            case SET_MAXCONN_SERVER -> servers.setMaxConn(arguments);
            case SHUTDOWN_SESSION -> sessions.shutDown(arguments);
            case SHUTDOWN_SESSIONS -> servers.shutdownSessions(arguments);
            case SHOW_BACKEND -> show.backends();
            case SHOW_CACHE -> show.caches();
            case SHOW_ENV -> show.environment(arguments);
            case SHOW_ERRORS -> show.errors(arguments);
            case SHOW_EVENTS -> events.show(arguments, session);
            case SHOW_HEALTH -> context.process().liveness().text();
            case SHOW_INFO -> show.info(arguments);
            case SHOW_PEERS -> context.peers().apply(arguments);
            case SHOW_RESOLVERS -> ResolverText.of(context.nameServers().get(), arguments);
            case SHOW_SCHEMA -> show.schema();
            case SHOW_SERVERS_CONN -> show.serverConnections(arguments);
            case SHOW_SERVERS_STATE -> show.serverStates(arguments);
            case SHOW_SESS -> sessions.show(arguments);
            case SHOW_STAT -> show.statistics(arguments);
            case SHOW_VERSION -> context.version() + "\n";
            case SHOW_CLI_LEVEL, SET_TIMEOUT, OPERATOR, USER, HELP, PROMPT, QUIT ->
                    runSessionCommand(command, arguments, session);
            default -> runProcessCommand(command, arguments, payload, session);
        };
    }

    private String runProcessCommand(
            Command command,
            List<String> arguments,
            @Nullable String payload,
            CommandSession session)
            throws RefusedChangeException {
        return switch (command) {
            case GET_VAR -> settings.getVariable(arguments);
            case SET_VAR -> settings.setVariable(arguments, session);
            case EXPERIMENTAL_MODE, EXPERT_MODE ->
                    SettingCommands.mode(command, arguments, session);
            case SET_SEVERITY_OUTPUT -> SettingCommands.severityOutput(arguments, session);
            case SHOW_ACTIVITY -> JvmText.activity();
            case SHOW_CLI_SOCKETS -> show.sockets();
            case SHOW_PROFILING -> ProfilingCommands.show(context.process().profiles(), arguments);
            case SHOW_STARTUP_LOGS -> startupLogs;
            case SHOW_THREADS -> JvmText.threads();
            default -> runDebugCommand(command, arguments, payload);
        };
    }

    /**
     * Runs {@code show table}. Keys may be addresses, cookies or tokens, so level {@code user} sees
     * only their number.
     */
    private String showTable(List<String> arguments, CommandSession session) {
        if (arguments.isEmpty() || session.isAtLeast(Level.OPERATOR)) {
            return tables().show(arguments);
        }
        return arguments.size() > 1 && arguments.get(1).equals("key")
                ? DENIED
                : tables().showHeader(arguments.getFirst());
    }

    private String runDebugCommand(
            Command command, List<String> arguments, @Nullable String payload)
            throws RefusedChangeException {
        DebugCommands debug = new DebugCommands(context.debug());
        return switch (command) {
            case SHOW_TASKS -> debug.tasks();
            case DEBUG_LOOP -> debug.loop(arguments);
            case HTTP_CLIENT ->
                    SingleRequest.run(
                            context.running().get().config().httpClient(), arguments, payload);
            default -> runDynamicCommand(command, arguments, payload);
        };
    }

    private String runDynamicCommand(
            Command command, List<String> arguments, @Nullable String payload)
            throws RefusedChangeException {
        return switch (command) {
            case DISABLE_DYNAMIC_COOKIE -> settings.enableCookies(arguments, false);
            case ENABLE_DYNAMIC_COOKIE -> settings.enableCookies(arguments, true);
            case SET_DYNAMIC_COOKIE_KEY -> settings.setCookieKey(arguments);
            case ADD_SERVER -> members().addServer(arguments);
            case DEL_SERVER -> members().deleteServer(arguments);
            case ADD_BACKEND -> members().addBackend(arguments);
            case DEL_BACKEND -> members().deleteBackend(arguments);
            case PUBLISH_BACKEND -> members().publish(arguments, true);
            case UNPUBLISH_BACKEND -> members().publish(arguments, false);
            default -> runTlsCommand(command, arguments, payload);
        };
    }

    private MembershipCommands members() {
        return new MembershipCommands(context.changes().get());
    }

    private String runTlsCommand(
            Command command, List<String> arguments, @Nullable String payload) {
        return switch (command) {
            case ACME_RENEW -> context.renewals().renew(arguments);
            case ACME_STATUS -> context.renewals().status();
            case ABORT_SSL_CA -> context.tls().authorities().abort(arguments);
            case ABORT_SSL_CERT -> context.tls().certificates().abort(arguments);
            case ABORT_SSL_CRL -> context.tls().revocations().abort(arguments);
            case ADD_SSL_CRT_LIST -> context.tls().lists().add(arguments, payload);
            case COMMIT_SSL_CA -> context.tls().authorities().commit(arguments);
            case COMMIT_SSL_CERT -> context.tls().certificates().commit(arguments);
            case COMMIT_SSL_CRL -> context.tls().revocations().commit(arguments);
            case DEL_SSL_CERT -> context.tls().certificates().delete(arguments);
            case DEL_SSL_CRT_LIST -> context.tls().lists().delete(arguments);
            case NEW_SSL_CERT -> context.tls().certificates().create(arguments);
            case SET_SSL_CA -> context.tls().authorities().set(arguments, payload);
            case SET_SSL_CERT -> context.tls().certificates().set(arguments, payload);
            case SET_SSL_CRL -> context.tls().revocations().set(arguments, payload);
            case SHOW_SSL_CA -> context.tls().authorities().show(arguments);
            case SHOW_SSL_CERT -> context.tls().certificates().show(arguments);
            case SHOW_SSL_CRL -> context.tls().revocations().show(arguments);
            case SHOW_SSL_CRT_LIST -> context.tls().lists().show(arguments);
            case DEL_SSL_CA -> context.tls().authorities().delete(arguments);
            case DEL_SSL_CRL -> context.tls().revocations().delete(arguments);
            case NEW_SSL_CA -> context.tls().authorities().create(arguments);
            case NEW_SSL_CRL -> context.tls().revocations().create(arguments);
            case SET_SSL_OCSP -> context.tls().ocsp().set(arguments, payload);
            case SET_SSL_TLS_KEY -> context.tls().ticketKeys().set(arguments);
            case SHOW_SSL_OCSP -> context.tls().ocsp().show(arguments);
            case SHOW_SSL_PROVIDERS ->
                    "Loaded providers : \n\t- " + TlsSessionFacts.implementation() + "\n";
            case SHOW_TLS_KEYS -> context.tls().ticketKeys().show(arguments);
            default -> throw new IllegalArgumentException("not a TLS command: " + command);
        };
    }

    private static String runSessionCommand(
            Command command, List<String> arguments, CommandSession session) {
        switch (command) {
            case SHOW_CLI_LEVEL -> {
                return session.level().name().toLowerCase(java.util.Locale.ROOT) + "\n";
            }
            case HELP -> {
                return Help.about(arguments, session);
            }
            case SET_TIMEOUT -> {
                return setTimeout(arguments, session);
            }
            case OPERATOR -> session.lowerTo(Level.OPERATOR);
            case USER -> session.lowerTo(Level.USER);
            case PROMPT -> session.togglePrompt();
            case QUIT -> session.end();
            default -> throw new IllegalArgumentException("not a session command: " + command);
        }
        return "";
    }

    private static String setTimeout(List<String> arguments, CommandSession session) {
        if (arguments.isEmpty() || !arguments.getFirst().equals("cli")) {
            return "'set timeout' only supports 'cli'.\n";
        }
        if (arguments.size() < 2) {
            return "Expects an integer value.\n";
        }
        Long seconds = NumericArguments.seconds(arguments.get(1));
        if (seconds == null) {
            return "Invalid timeout value.\n";
        }
        session.timeoutSeconds(seconds);
        return "";
    }

    private PatternCommands acls() {
        return new PatternCommands(context.running().get().config().patterns(), false);
    }

    private PatternCommands maps() {
        return new PatternCommands(context.running().get().config().patterns(), true);
    }

    private TableCommands tables() {
        return new TableCommands(context.tables().get());
    }

    private String clearCounters(List<String> arguments, CommandSession session) {
        boolean all = !arguments.isEmpty() && arguments.getFirst().equals("all");
        if (all && !session.isAtLeast(Level.ADMIN)) {
            return DENIED;
        }
        RunningProxies running = context.running().get();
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
