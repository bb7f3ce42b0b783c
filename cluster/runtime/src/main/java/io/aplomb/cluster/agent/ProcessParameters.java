package io.aplomb.cluster.agent;

import io.aplomb.base.ArgumentLimit;
import io.aplomb.base.ShellTokenizer;
import io.aplomb.base.net.OutgoingRule;
import io.aplomb.cluster.secret.SecretExpansion;
import io.aplomb.host.account.SystemAccount;
import io.aplomb.linux.IdMap;
import io.aplomb.linux.PortRules;
import io.aplomb.linux.UserDatabase;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Parsed parameters of {@code aplomb:Process}. Immutable.
 *
 * @param command the command to run
 * @param health a command whose exit status 0 means healthy, or empty for none
 * @param user the user to run as, or empty for the daemon's user
 * @param group the group to run as, or empty for the user's primary group
 * @param environment variables added to the agent environment
 * @param log the log file, or empty for one in the state directory
 * @param pidFile a PID file for the agent to write, or empty for none
 */
record ProcessParameters(
        List<String> command,
        List<String> health,
        String user,
        String group,
        String directory,
        Map<String, String> environment,
        String log,
        String pidFile) {

    private static final int HIGHEST_PORT = 65_535;
    private static final Map<String, Integer> SIGNALS =
            Map.of("HUP", 1, "INT", 2, "QUIT", 3, "KILL", 9, "USR1", 10, "USR2", 12, "TERM", 15);

    ProcessParameters {
        command = List.copyOf(command);
        health = List.copyOf(health);
        environment = Map.copyOf(environment);
    }

    static ProcessParameters of(AgentCall call) throws InvalidParameterException {
        List<String> command = CommandLineSplitter.of(call.parameter("command", ""));
        if (command.isEmpty()) {
            throw new InvalidParameterException("parameter command is missing");
        }
        int _ = stopSignal(call);
        String user = user(call);
        return new ProcessParameters(
                command,
                CommandLineSplitter.of(call.parameter("health", "")),
                user,
                call.parameter("group", ""),
                call.parameter("directory", "/"),
                environment(call.parameter("environment", "")),
                call.parameter("log", ""),
                call.parameter("pidfile", ""));
    }

    /** Returns the program's name, or its path. A relative path begins at the working directory. */
    String program() {
        String name = command.getFirst();
        return name.contains("/") ? Path.of(directory).resolve(name).toString() : name;
    }

    /** Returns the environment with the values of the secrets that it refers to. */
    Map<String, String> revealedEnvironment(SecretExpansion secrets)
            throws InvalidParameterException {
        Map<String, String> revealed = new LinkedHashMap<>();
        for (Map.Entry<String, String> each : environment.entrySet()) {
            String value = AgentContext.reveal(secrets, each.getValue());
            if (!ArgumentLimit.admits(each.getKey() + "=" + value)) {
                throw new InvalidParameterException(
                        "environment: %s has more than the %d bytes that a program can get"
                                .formatted(each.getKey(), ArgumentLimit.MAX_BYTES));
            }
            revealed.put(each.getKey(), value);
        }
        return revealed;
    }

    /** Returns the user to run as, or an empty string for the daemon's user. */
    static String user(AgentCall call) throws InvalidParameterException {
        String user = call.parameter("user", "");
        if (user.isEmpty() || hasOneUser()) {
            return "";
        }
        if (UserDatabase.user(user).isEmpty()) {
            throw new InvalidParameterException("there is no user " + user);
        }
        return user;
    }

    /** Returns whether this is an ordinary user's lab or container, in which only root exists. */
    private static boolean hasOneUser() {
        try {
            return IdMap.users().hasOnlyRoot();
        } catch (IOException withoutNamespaces) {
            return false;
        }
    }

    /** Parses a list of NAME=value entries. */
    static Map<String, String> environment(String text) throws InvalidParameterException {
        Map<String, String> environment = new LinkedHashMap<>();
        for (String entry : ShellTokenizer.of(text)) {
            int equal = entry.indexOf('=');
            if (equal <= 0) {
                throw new InvalidParameterException("environment: " + entry + " is not NAME=value");
            }
            environment.put(entry.substring(0, equal), entry.substring(equal + 1));
        }
        return environment;
    }

    /** Returns the number of the signal that asks the program to terminate. */
    static int stopSignal(AgentCall call) throws InvalidParameterException {
        String name = call.parameter("stop_signal", "TERM").toUpperCase(Locale.ROOT);
        Integer signal = SIGNALS.get(name.startsWith("SIG") ? name.substring(3) : name);
        if (signal == null) {
            throw new InvalidParameterException(
                    "stop_signal: " + name + " is not one of " + SIGNALS.keySet());
        }
        return signal;
    }

    /** Returns the ports that the program must not bind. */
    static List<Integer> deniedPorts(AgentCall call) throws InvalidParameterException {
        List<Integer> ports = new ArrayList<>();
        for (String each : ShellTokenizer.of(call.parameter("denied_ports", ""))) {
            ports.add(port("denied_ports", each));
        }
        return ports;
    }

    /** Returns the rules for the program's TCP ports, if it has any. */
    static Optional<PortRules> portRules(AgentCall call) throws InvalidParameterException {
        Map<Integer, Integer> listen = new TreeMap<>();
        Map<Integer, Integer> connect = new TreeMap<>();
        for (String each : ShellTokenizer.of(call.parameter("port_rules", ""))) {
            String[] parts = each.split(":", -1);
            if (parts.length != 3 || !parts[0].matches("listen|connect")) {
                throw new InvalidParameterException(
                        "port_rules: %s is not listen:PORT:PORT or connect:PORT:PORT"
                                .formatted(each));
            }
            (parts[0].equals("listen") ? listen : connect)
                    .put(port("port_rules", parts[1]), port("port_rules", parts[2]));
        }
        return listen.isEmpty() && connect.isEmpty()
                ? Optional.empty()
                : Optional.of(new PortRules(listen, connect));
    }

    /** Returns the rules for the program's destinations; none if it may use all. */
    static List<OutgoingRule> outgoing(AgentCall call) throws InvalidParameterException {
        List<OutgoingRule> rules = new ArrayList<>();
        for (String each : ShellTokenizer.of(call.parameter("outgoing", ""))) {
            rules.add(
                    OutgoingRule.parse(each)
                            .orElseThrow(() ->
                                    new InvalidParameterException(
                                            "outgoing: %s is neither a network nor a port"
                                                    .formatted(each))));
        }
        return rules;
    }

    /** Returns the value for the program's oom_score_adj (proc(5)), unless it inherits one. */
    static Optional<String> oomScoreAdj(AgentCall call) throws InvalidParameterException {
        Optional<String> value = call.parameter("oom_score_adj");
        if (value.isPresent() && !value.get().matches("-?(0|[1-9][0-9]{0,2}|1000)")) {
            throw new InvalidParameterException(
                    "oom_score_adj: %s is not a number from -1000 to 1000".formatted(value.get()));
        }
        return value;
    }

    /** Parses a port in the value of a parameter. */
    static int port(String parameter, String text) throws InvalidParameterException {
        int port = text.matches("[0-9]{1,5}") ? Integer.parseInt(text) : 0;
        if (port < 1 || port > HIGHEST_PORT) {
            throw new InvalidParameterException(
                    "%s: %s is not a number from 1 to %d".formatted(parameter, text, HIGHEST_PORT));
        }
        return port;
    }

    /** Returns the account that the program runs as. */
    SystemAccount account() throws IOException {
        if (user.isEmpty()) {
            return SystemAccount.current();
        }
        SystemAccount account = SystemAccount.named(user);
        if (UserDatabase.user(user).filter(named -> named.id() == account.uid()).isEmpty()) {
            throw new IOException("only root can run a program as the user " + user);
        }
        if (group.isEmpty()) {
            return account;
        }
        return account.withGroup(
                group.matches("[0-9]{1,9}")
                        ? Integer.parseInt(group)
                        : UserDatabase.group(group)
                                .orElseThrow(() ->
                                        new InvalidParameterException(
                                                "there is no group " + group)));
    }
}
