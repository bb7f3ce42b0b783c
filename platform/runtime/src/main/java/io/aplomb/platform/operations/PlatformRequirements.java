package io.aplomb.platform.operations;

import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.controller.Member;
import io.aplomb.cluster.model.Element;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.cluster.node.RequirementsSource;
import io.aplomb.cluster.path.Requirements;
import io.aplomb.databases.node.SetStore;
import io.aplomb.platform.alarm.Alarm;
import io.aplomb.platform.model.Database;
import io.aplomb.platform.model.Valkey;
import io.aplomb.platform.node.PlatformService;
import io.aplomb.platform.plan.ServiceNeeds;
import io.aplomb.storage.drbd.node.DrbdStore;
import io.aplomb.storage.volume.node.VolumeStore;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The source of a platform's {@link Requirements} for its cluster node. Not thread-safe. */
final class PlatformRequirements implements RequirementsSource {
    private final ClusterNode node;
    private @Nullable Element configuration;
    private @Nullable ServiceNeeds needs;
    private final Set<String> working = new HashSet<>();

    PlatformRequirements(ClusterNode node) {
        this.node = node;
    }

    @Override
    public Optional<Requirements> in(ClusterState state, Set<String> excluded) {
        if (!PlatformService.isApplied(state)) {
            return Optional.empty();
        }
        if (needs == null || state.configuration() != configuration) {
            needs =
                    new ServiceNeeds(
                            state.cib(),
                            state.membership().members().stream().map(Member::name).toList(),
                            OffsetDateTime.now(ZoneOffset.UTC));
            configuration = state.configuration();
        }
        working.retainAll(needs.instancesOn(excluded));
        working.addAll(workingResources(state));
        VolumeStore volumes = new VolumeStore(node);
        return Optional.of(
                needs.with(
                        SetStore.names(state).contains(Database.SET)
                                ? Optional.of(new SetStore(node, Database.SET).set())
                                : Optional.empty(),
                        SetStore.names(state).stream()
                                .filter(name -> name.startsWith(Valkey.PREFIX))
                                .map(name -> new SetStore(node, name).set())
                                .toList(),
                        volumes.all().stream().map(volumes::reachable).toList(),
                        new DrbdStore(node).all(),
                        excluded,
                        working));
    }

    /** Returns the resources that run, and about which no alarm is open. */
    private static Set<String> workingResources(ClusterState state) {
        Set<String> working = new HashSet<>();
        state.routes()
                .resources()
                .forEach((id, routes) -> {
                    if (!routes.instances().isEmpty()) {
                        working.add(id);
                    }
                });
        AlarmService.read(state).alarms().stream()
                .filter(Alarm::isOpen)
                .map(Alarm::subject)
                .forEach(working::remove);
        return working;
    }
}
