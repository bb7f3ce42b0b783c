package io.aplomb.balancer.admin;

import io.aplomb.balancer.listener.SessionView;
import java.util.List;
import java.util.function.Function;

/** Runtime API commands for sessions, including those of runtime socket clients. */
final class SessionCommands {

    private final RuntimeCommands.Context context;
    private final RuntimeClients clients;

    SessionCommands(RuntimeCommands.Context context, RuntimeClients clients) {
        this.context = context;
        this.clients = clients;
    }

    /**
     * Runs {@code show sess [<id>|all]}. As in HAProxy, an argument that is not an id lists all
     * sessions, one per line.
     */
    String show(List<String> arguments) {
        String wanted = arguments.isEmpty() ? "" : arguments.getFirst();
        if (wanted.equals("all")) {
            return list(context.sessions().sessions(), SessionText::details)
                    + clients.lines(nowMs());
        }
        long number = SessionIds.parse(wanted);
        if (number < 0) {
            return list(context.sessions().sessions(), SessionText::line) + clients.lines(nowMs());
        }
        String found =
                list(context.sessions().session(number), SessionText::details)
                        + clients.line(number, nowMs());
        return found.isEmpty() ? "Session not found.\n" : found;
    }

    private static String list(List<SessionView> sessions, Function<SessionView, String> text) {
        StringBuilder out = new StringBuilder();
        sessions.forEach(session -> out.append(text.apply(session)));
        return out.toString();
    }

    String shutDown(List<String> arguments) {
        long number = arguments.isEmpty() ? -1 : SessionIds.parse(arguments.getFirst());
        if (number < 0) {
            return "Session pointer expected (use 'show sess').\n";
        }
        return clients.disconnect(number) || context.sessions().shutDown(number)
                ? ""
                : "No such session (use 'show sess').\n";
    }

    private long nowMs() {
        return context.control().nowMs();
    }
}
