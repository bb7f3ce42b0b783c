package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.expr.EvaluationStage;
import io.aplomb.balancer.expr.SampleExpression;
import io.aplomb.balancer.expr.facts.VariableTarget;
import io.aplomb.balancer.expr.log.LogFormat;
import io.aplomb.balancer.expr.value.ByteStrings;
import io.aplomb.balancer.model.HttpAction;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.List;

/**
 * Handlers for the {@code global} directives on the process, its limits and its logs (manual 3.1).
 */
final class GlobalDirectives {

    private static final int MAX_CONNECTIONS = 10_000_000;
    static final int MAX_THREADS = 1_024;
    private static final int MAX_SPREAD_PERCENT = 50;

    private final LoadContext load;

    GlobalDirectives(LoadContext load) {
        this.load = load;
    }

    void register(Registry<GlobalDraft> registry) {
        process(registry);
        limits(registry);
        logs(registry);
        environment(registry);
    }

    private void process(Registry<GlobalDraft> registry) {
        registry.on("daemon", (line, global) -> global.daemon = true);
        registry.on("quiet", (line, global) -> global.quiet = true);
        registry.on("debug", (line, global) -> global.debug = true);
        registry.on(
                "pidfile",
                (line, global) ->
                        global.pidFile = ByteStrings.decodeUtf8(soleArgument(line, "a path")));
        registry.on("chroot", (line, _) -> soleArgument(line, "a directory")); // see ChrootPaths
        registry.on("user", (line, global) -> global.user = soleArgument(line, "a user name"));
        registry.on("group", (line, global) -> global.group = soleArgument(line, "a group name"));
        registry.on("uid", (line, global) -> global.uid = number(line, "a user number"));
        registry.on("gid", (line, global) -> global.gid = number(line, "a group number"));
        registry.on("node", (line, global) -> global.node = soleArgument(line, "a name"));
        registry.on(
                "description",
                (line, global) ->
                        global.description = ByteStrings.decodeUtf8(line.restText("a text")));
        registry.on(
                "localpeer",
                (line, global) -> global.localPeer = soleArgument(line, "a peer name"));
        registry.on("external-check", (line, global) -> global.externalCheck = true);
        registry.on("zero-warning", (line, global) -> global.zeroWarning = true);
        registry.on("default-path", this::defaultPath);
        registry.on(
                "harden.reject-privileged-ports.tcp",
                (line, global) ->
                        global.rejectsPrivilegedPorts =
                                line.oneOf("choice", List.of("on", "off")).equals("on"));
        registry.on("stats timeout", this::statsTimeout);
        registry.on("unix-bind", this::unixBind);
        registry.on(
                "hard-stop-after",
                (line, global) -> global.hardStopAfterMs = line.timeMs("a time"));
        registry.on(
                "server-state-file",
                (line, global) ->
                        global.serverStateFile =
                                ByteStrings.decodeUtf8(soleArgument(line, "a path")));
        registry.on(
                "server-state-base",
                (line, global) ->
                        global.serverStateBase =
                                ByteStrings.decodeUtf8(soleArgument(line, "a directory")));
    }

    private static void limits(Registry<GlobalDraft> registry) {
        registry.on(
                "maxconn",
                (line, global) ->
                        global.maxConn =
                                line.integer("a number of connections", 0, MAX_CONNECTIONS));
        registry.on(
                "maxconnrate",
                (line, global) ->
                        global.maxConnRate =
                                line.integer("connections per second", 0, MAX_CONNECTIONS));
        registry.on(
                "maxsessrate",
                (line, global) ->
                        global.maxSessRate =
                                line.integer("sessions per second", 0, MAX_CONNECTIONS));
        registry.on(
                "maxsslconn",
                (line, global) ->
                        global.maxSslConn =
                                line.integer("a number of connections", 0, MAX_CONNECTIONS));
        registry.on(
                "maxsslrate",
                (line, global) ->
                        global.maxSslRate =
                                line.integer("connections per second", 0, MAX_CONNECTIONS));

        registry.on(
                "nbthread",
                (line, global) ->
                        global.threads = line.integer("a number of threads", 1, MAX_THREADS));
        // Replace the processes with the same number of threads.
        registry.on(
                "nbproc",
                (line, global) ->
                        global.threads = line.integer("a number of processes", 1, MAX_THREADS));
        registry.on(
                "spread-checks",
                (line, global) ->
                        global.spreadChecksPercent =
                                line.integer("a percentage", 0, MAX_SPREAD_PERCENT));
    }

    private void logs(Registry<GlobalDraft> registry) {
        LogLines logs = new LogLines(load);
        registry.onInvertible(
                "log",
                (line, global) -> {
                    if (line.isModified()) {
                        line.end();
                        global.logTargets.clear();
                        global.forwardTargets.clear();
                    } else {
                        LogLines.Parsed parsed = logs.read(line);
                        global.logTargets.add(parsed.target());
                        global.forwardTargets.add(parsed.forwarding());
                    }
                });
        registry.on("log-tag", (line, global) -> global.logTag = soleArgument(line, "a tag"));
        registry.on(
                "log-send-hostname",
                (line, global) -> {
                    global.logSendHostname =
                            line.hasNext() ? line.text("a name") : load.options().hostName();
                    line.end();
                });
    }

    /**
     * Registers the variable directives. Environment variables were already applied during
     * tokenizing, so only process variables need handling.
     */
    private void environment(Registry<GlobalDraft> registry) {
        for (String keyword : new String[] {"setenv", "presetenv"}) {
            registry.on(
                    keyword,
                    (line, global) -> {
                        line.take("the name of a variable");
                        line.take("its value");
                    });
        }
        registry.on("unsetenv", (line, global) -> line.rest());
        registry.on("resetenv", (line, global) -> line.rest());
        registry.on(
                "set-var",
                (line, global) -> {
                    VariableTarget name =
                            processVariable(line, line.take("a variable name such as proc.name"));
                    SampleExpression value =
                            load.expressions().expression(line, EvaluationStage.CONFIGURATION);
                    global.processVariables.add(new HttpAction.SetVariable(name, value, null));
                });
        registry.on(
                "set-var-fmt",
                (line, global) -> {
                    VariableTarget name =
                            processVariable(line, line.take("a name such as proc.name"));
                    LogFormat format = load.expressions().data(line, EvaluationStage.CONFIGURATION);
                    global.processVariables.add(new HttpAction.SetVariable(name, null, format));
                });
    }

    private static VariableTarget processVariable(Line line, ConfigToken name)
            throws InvalidLineException {
        if (!name.text().startsWith("proc.")) {
            throw line.error(
                    name,
                    "variable '%s' is not in the process scope".formatted(name.text()),
                    "its name must begin with 'proc.'");
        }
        return CounterActions.target(line, name.text());
    }

    /** Handles {@code default-path current|config|parent|origin DIRECTORY}. */
    private void defaultPath(Line line, GlobalDraft global) throws InvalidLineException {
        String origin = line.oneOf("origin", List.of("current", "config", "parent", "origin"));
        String file = line.position().file();
        String ofFile = file.substring(0, Math.max(0, file.lastIndexOf('/')));
        String ofConfig = ofFile.isEmpty() ? "." : ofFile;
        load.paths()
                .setBaseDirectory(
                        switch (origin) {
                            case "config" -> ofConfig;
                            case "parent" -> ofConfig + "/..";
                            case "origin" -> line.text("a directory");
                            default -> null;
                        });
        line.end();
    }

    private void statsTimeout(Line line, GlobalDraft global) throws InvalidLineException {
        global.statsTimeoutMs = line.timeMs("a time");
        line.end();
    }

    private void unixBind(Line line, GlobalDraft global) throws InvalidLineException {
        while (line.hasNext()) {
            ConfigToken token = line.take("a parameter");
            switch (token.text()) {
                case "prefix" -> global.unixBindPrefix = line.text("a path prefix");
                case "mode" -> global.unixBindMode = line.octal("a mode such as 660");
                case "uid" -> {
                    global.unixBindUid = number(line, "a user number");
                    global.unixBindUser = null;
                }
                case "user" -> global.unixBindUser = line.text("a user name");
                case "group" -> global.unixBindGroup = line.text("a group name");
                case "gid" -> {
                    global.unixBindGid = number(line, "a group number");
                    global.unixBindGroup = null;
                }
                default ->
                        throw line.unknown(
                                token,
                                "'unix-bind' parameter",
                                List.of("prefix", "mode", "user", "uid", "group", "gid"));
            }
        }
    }

    private static int number(Line line, String expected) throws InvalidLineException {
        return line.integer(expected, 0, Integer.MAX_VALUE);
    }

    /** Consumes the sole argument of a directive. */
    static String soleArgument(Line line, String expected) throws InvalidLineException {
        String text = line.text(expected);
        line.end();
        return text;
    }
}
