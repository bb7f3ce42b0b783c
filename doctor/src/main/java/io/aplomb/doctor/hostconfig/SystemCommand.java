package io.aplomb.doctor.hostconfig;

import io.aplomb.base.command.Arguments;
import io.aplomb.base.text.Messages;
import io.aplomb.doctor.RemoteMachines;
import io.aplomb.doctor.hostconfig.HostConfigurator.Verb;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** The command {@code aplomb system diff|apply|undo [--on MACHINE]... [--all]}. */
public final class SystemCommand {
    /** The command name. */
    public static final String NAME = "system";

    private static final String ON = "--on";
    private static final String ALL = "--all";
    private static final Pattern YES = Pattern.compile("(?i)y|yes|o|oui");
    private static final int OK = 0;
    private static final int FAILED = 1;

    private final HostConfigurator system;
    private final String self;
    private final RemoteMachines others;
    private final boolean french;
    private final InputStream in;
    private final PrintStream out;
    private final PrintStream err;

    /**
     * @param self this machine's name in the cluster
     * @param french whether to print French messages
     * @param in the source of confirmations
     */
    public SystemCommand(
            HostConfigurator system,
            String self,
            RemoteMachines others,
            boolean french,
            InputStream in,
            PrintStream out,
            PrintStream err) {
        this.system = system;
        this.self = self;
        this.others = others;
        this.french = french;
        this.in = in;
        this.out = out;
        this.err = err;
    }

    /** Runs the command. Returns 1 if a machine fails or does not respond. */
    public int run(Arguments command) {
        Verb verb = Verb.valueOf(command.name().toUpperCase(Locale.ROOT));
        List<String> machines = new ArrayList<>(command.list(ON));
        if (command.has(ALL)) {
            machines.add(self);
            try {
                machines.addAll(others.names());
            } catch (IOException unreachable) {
                return failed("the other machines", unreachable);
            }
        }
        if (machines.isEmpty()) {
            machines.add(self);
        }
        int code = OK;
        for (String machine : machines.stream().distinct().toList()) {
            code = Math.max(code, run(verb, machine, machines.size() > 1));
        }
        return code;
    }

    /**
     * Shows what {@code aplomb system apply} would change on this machine, and applies it if the
     * operator confirms. Prints to standard error, since standard output may be parsed by a
     * program.
     *
     * @param confirmed whether the operator has already confirmed
     * @return false if the changes could not be applied
     */
    public boolean offer(boolean confirmed) {
        try {
            system.offer(diff -> confirm(diff, confirmed));
            return true;
        } catch (IOException refused) {
            return failed(self, refused) == OK;
        }
    }

    private boolean confirm(String diff, boolean confirmed) {
        err.print(diff);
        if (confirmed) {
            return true;
        }
        Messages messages = Messages.of(SystemCommand.class, french);
        err.print(messages.get("question"));
        err.flush();
        try {
            String answer =
                    new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8))
                            .readLine();
            if (answer != null && YES.matcher(answer.strip()).matches()) {
                return true;
            }
        } catch (IOException unreadable) {
            // Treat an error as a no.
        }
        err.println(messages.get("declined"));
        return false;
    }

    private int run(Verb verb, String machine, boolean named) {
        var request = new HostConfigurator.Request(verb, french);
        try {
            String answer =
                    machine.equals(self)
                            ? system.handle(request)
                            : others.call(machine, HostConfigurator.CONFIGURE, request);
            if (named) {
                out.println("# " + machine);
            }
            out.print(answer);
            out.flush();
            return OK;
        } catch (IOException refused) {
            return failed(machine, refused);
        }
    }

    private int failed(String machine, IOException cause) {
        err.println("aplomb system: %s: %s".formatted(machine, cause.getMessage()));
        return FAILED;
    }
}
