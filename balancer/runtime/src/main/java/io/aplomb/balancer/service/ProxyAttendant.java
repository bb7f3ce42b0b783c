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

/** A load balancer at its desk. */
final class ProxyAttendant implements Attendant {

    private final ProxyServer server;
    private final Files files;

    /** The files of a load balancer's configuration. */
    interface Files {
        /** Of those in force; absolute. */
        List<String> names();

        /** Takes them up again, or leaves all as it is. */
        Reload reload();

        /** What that would come to with other octets in one of them. */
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
            case READY -> "takes part again";
            case DRAIN -> "gets nobody new; those who are there stay";
            case MAINTENANCE -> "gets nobody, and is not checked";
        };
    }

    /** As a runtime socket's {@code set server}, which answers only what it refuses. */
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
