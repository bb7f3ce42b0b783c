package io.aplomb.balancer.service;

import io.aplomb.api.platform.Action;
import io.aplomb.api.platform.Action.ServerVerb;
import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.balancer.engine.ProxyServer;
import io.aplomb.balancer.service.cli.ProxyProgram.Notice;
import io.aplomb.balancer.service.cli.ProxyProgram.Reload;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.host.control.ManagedService;
import io.aplomb.host.control.ProcessStatusReport;
import io.aplomb.host.file.ConfigurationCheck;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The control socket operations of a load balancer. */
final class ManagedProxy implements ManagedService {

    private final ProxyServer server;
    private final ConfigSet files;

    /** The configuration files of a load balancer. */
    interface ConfigSet {
        /** Returns the absolute paths of the active files. */
        List<String> names();

        /** Reloads the files, or leaves everything unchanged. */
        Reload reload();

        /** Validates the configuration with new content for one file. */
        Reload check(Path file, byte[] content);
    }

    ManagedProxy(ProxyServer server, ConfigSet files) {
        this.server = server;
        this.files = files;
    }

    @Override
    public ProcessStatusReport status() {
        List<String> configuration = files.names();
        ProcessStatusReport plain = ProcessStatusReport.of("proxy", configuration);
        return new ProcessStatusReport(
                plain.component(),
                plain.processId(),
                configuration,
                List.of(
                        ProxyStatusMapper.of(
                                server.statistics(),
                                configuration,
                                server.engine().proxies(),
                                server.certificates())),
                List.of(),
                List.of());
    }

    @Override
    public Optional<ActionOutcome> act(Action action, String author) {
        return switch (action) {
            case Action.OfServer(var _, String backend, String name, ServerVerb verb) ->
                    set(backend, name, "state " + stateKeyword(verb), describe(verb));
            case Action.Weight(var _, String backend, String name, int weight) ->
                    set(backend, name, "weight " + weight, "has the weight " + weight);
            case Action.Membership change -> new MembershipActions(server).act(change);
            case Action.OrderCertificates _ -> {
                server.renewals().retry();
                yield Optional.of(new ActionOutcome(true, "the order has been started"));
            }
            case Action.OfNode _, Action.OfResource _, Action.HandOver _, Action.OfMonitor _ ->
                    Optional.empty();
        };
    }

    private static String stateKeyword(ServerVerb verb) {
        return switch (verb) {
            case READY -> "ready";
            case DRAIN -> "drain";
            case MAINTENANCE -> "maint";
        };
    }

    private static String describe(ServerVerb verb) {
        return switch (verb) {
            case READY -> "is back in rotation";
            case DRAIN -> "gets no new clients; existing ones stay";
            case MAINTENANCE -> "gets no traffic and is not checked";
        };
    }

    /** Runs the runtime API's {@code set server}, which prints nothing on success. */
    private Optional<ActionOutcome> set(
            String backend, String name, String setting, String successMessage) {
        BackendRuntime running = server.engine().proxies().backend(backend);
        if (running == null
                || running.servers().stream().noneMatch(each -> each.name().equals(name))) {
            return Optional.empty();
        }
        String refusal = server.command("set server %s/%s %s".formatted(backend, name, setting));
        return Optional.of(
                refusal.isEmpty()
                        ? new ActionOutcome(
                                true, "%s/%s %s".formatted(backend, name, successMessage))
                        : new ActionOutcome(false, "%s/%s: %s".formatted(backend, name, refusal)));
    }

    @Override
    public ActionOutcome reload() {
        return reloadOutcome(files.reload());
    }

    static ActionOutcome reloadOutcome(Reload result) {
        return outcome(result, "the configuration is in force");
    }

    @Override
    public Optional<ActionOutcome> cache(List<String> arguments) {
        return server.engine().proxies().caches().command(arguments);
    }

    @Override
    public ActionOutcome check(Path file, byte[] content) {
        return ConfigurationCheck.run(
                files.names().stream().map(Path::of).toList(),
                () -> outcome(files.check(file, content), ""));
    }

    private static ActionOutcome outcome(Reload result, String defaultMessage) {
        String notices = Notice.texts(result.notices());
        return new ActionOutcome(result.applied(), notices.isEmpty() ? defaultMessage : notices);
    }
}
