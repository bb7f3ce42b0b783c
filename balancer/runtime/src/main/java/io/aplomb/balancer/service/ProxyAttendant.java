package io.aplomb.balancer.service;

import io.aplomb.api.platform.Action;
import io.aplomb.api.platform.Action.ServerVerb;
import io.aplomb.api.platform.Outcome;
import io.aplomb.balancer.engine.ProxyServer;
import io.aplomb.balancer.service.cli.ProxyProgram.Notice;
import io.aplomb.balancer.service.cli.ProxyProgram.Reload;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.host.control.Attendant;
import io.aplomb.host.control.ProcessPart;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The control socket operations of a load balancer. */
final class ProxyAttendant implements Attendant {

    private final ProxyServer server;
    private final Files files;

    /** The configuration files of a load balancer. */
    interface Files {
        /** Returns the absolute paths of the active files. */
        List<String> names();

        /** Reloads the files, or leaves everything unchanged. */
        Reload reload();

        /** Validates the configuration with new content for one file. */
        Reload check(Path file, byte[] octets);
    }

    ProxyAttendant(ProxyServer server, Files files) {
        this.server = server;
        this.files = files;
    }

    @Override
    public ProcessPart part() {
        List<String> configuration = files.names();
        ProcessPart plain = ProcessPart.of("proxy", configuration);
        return new ProcessPart(
                plain.component(),
                plain.processId(),
                configuration,
                List.of(ProxyParts.of(server.statistics(), configuration)),
                List.of(),
                List.of());
    }

    @Override
    public Optional<Outcome> act(Action action, String author) {
        return switch (action) {
            case Action.OfServer(var _, String backend, String name, ServerVerb verb) ->
                    set(backend, name, "state " + word(verb), sentence(verb));
            case Action.Weight(var _, String backend, String name, int weight) ->
                    set(backend, name, "weight " + weight, "has the weight " + weight);
            case Action.Membership change -> new MembershipActions(server).act(change);
            case Action.OfNode _, Action.OfResource _, Action.HandOver _, Action.OfMonitor _ ->
                    Optional.empty();
        };
    }

    private static String word(ServerVerb verb) {
        return switch (verb) {
            case READY -> "ready";
            case DRAIN -> "drain";
            case MAINTENANCE -> "maint";
        };
    }

    private static String sentence(ServerVerb verb) {
        return switch (verb) {
            case READY -> "is back in rotation";
            case DRAIN -> "gets no new clients; existing ones stay";
            case MAINTENANCE -> "gets no traffic and is not checked";
        };
    }

    /** Runs the runtime API's {@code set server}, which prints nothing on success. */
    private Optional<Outcome> set(String backend, String name, String what, String done) {
        BackendRuntime running = server.engine().proxies().backend(backend);
        if (running == null
                || running.servers().stream().noneMatch(each -> each.name().equals(name))) {
            return Optional.empty();
        }
        String refusal = server.command("set server %s/%s %s".formatted(backend, name, what));
        return Optional.of(
                refusal.isEmpty()
                        ? new Outcome(true, "%s/%s %s".formatted(backend, name, done))
                        : new Outcome(false, "%s/%s: %s".formatted(backend, name, refusal)));
    }

    @Override
    public Outcome reload() {
        return outcome(files.reload(), "the configuration is in force");
    }

    @Override
    public Outcome check(Path file, byte[] octets) {
        return outcome(files.check(file, octets), "");
    }

    private static Outcome outcome(Reload result, String otherwise) {
        String notices =
                result.notices().stream().map(Notice::text).collect(Collectors.joining("\n"));
        return new Outcome(result.applied(), notices.isEmpty() ? otherwise : notices);
    }
}
