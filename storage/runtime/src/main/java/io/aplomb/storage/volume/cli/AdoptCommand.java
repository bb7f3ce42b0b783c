package io.aplomb.storage.volume.cli;

import io.aplomb.cluster.cli.CommandFailure;
import io.aplomb.storage.volume.Definition;
import io.aplomb.storage.volume.Safety;
import io.aplomb.storage.volume.Volume;
import io.aplomb.storage.volume.VolumeEngine;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The subcommand {@code adopt}. It restarts nothing, and changes options only with {@code --fix}.
 */
final class AdoptCommand {
    private AdoptCommand() {}

    static int run(Session session) throws CommandFailure, IOException, InterruptedException {
        Set<String> valued = Set.of("--engine", ClientResources.MOUNT, ClientResources.ON);
        String name =
                CreateCommand.validName(
                        session.parse(List.of("NAME"), Set.of("--fix"), valued).getFirst());
        Optional<ClientResources.Mount> mount = ClientResources.Mount.of(session, name);
        Volume found = find(session, name);
        if (mount.isPresent()) {
            ClientResources.refuse(mount.get().check(session));
        }
        session.store().add(found);
        session.store().update(name, known -> known.withServers(found.servers()));
        if (session.arguments().has("--fix")) {
            fix(session, found);
        }
        CreateCommand.awaitReports(session, name);
        if (mount.isPresent()) {
            mount.get().create(session);
        }
        for (String node : session.onlineNodes()) {
            for (String each : session.peers().singleServerMounts(node, name)) {
                session.progress(
                        "Warning: %s: %s names one server, and cannot be made while that one is down"
                                .formatted(node, each));
            }
        }
        return session.finish(name);
    }

    private static Volume find(Session session, String name)
            throws CommandFailure, IOException, InterruptedException {
        VolumeEngine engine = CreateCommand.engine(session);
        Map<String, String> servers = new LinkedHashMap<>();
        for (String node : session.onlineNodes()) {
            session.peers().find(node, name).ifPresent(id -> servers.put(id, node));
        }
        if (servers.isEmpty()) {
            throw CommandFailure.because(
                    "no online node has a Gluster volume '%s'".formatted(name));
        }
        Definition definition =
                session.peers().gluster(servers.values().iterator().next()).definition(name);
        if (definition.replicas() < 2) {
            throw CommandFailure.because("'%s' is not a replicated volume".formatted(name));
        }
        if (session.store()
                .find(name)
                .filter(known -> !known.definition().id().equals(definition.id()))
                .isPresent()) {
            throw CommandFailure.because(
                    "the cluster knows an earlier volume of this name",
                    "  forget it: aplomb volume remove " + name);
        }
        ClientResources.refuse(
                definition.bricks().stream()
                        .filter(each -> !servers.containsKey(each.server()))
                        .map(
                                each ->
                                        "the brick %s is not on an online node of this cluster"
                                                .formatted(each.name()))
                        .toList());
        return new Volume(name, engine, 0, definition, servers, Map.of());
    }

    private static void fix(Session session, Volume volume)
            throws CommandFailure, IOException, InterruptedException {
        Map<String, String> options = Safety.missingOptions(volume.definition());
        options.forEach(
                (option, value) -> session.progress("setting %s to %s".formatted(option, value)));
        session.gluster(volume).set(volume.name(), options);
        session.await(
                ClientResources.LIMIT,
                () ->
                        Safety.missingOptions(session.volume(volume.name()).definition())
                                .keySet()
                                .stream()
                                .map(option -> "waiting for " + option)
                                .findFirst());
    }
}
