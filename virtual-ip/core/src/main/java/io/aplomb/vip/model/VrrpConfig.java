package io.aplomb.vip.model;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Complete, validated keepalived configuration, which a reload replaces as a unit. All references
 * by name are valid. Immutable.
 *
 * @param scripts the {@code vrrp_script} blocks
 * @param trackFiles the {@code track_file} blocks
 * @param trackProcesses the {@code vrrp_track_process} blocks
 * @param instances in file order
 */
public record VrrpConfig(
        GlobalDefinitions global,
        StaticNetwork statics,
        List<TrackScript> scripts,
        List<TrackFile> trackFiles,
        List<TrackProcess> trackProcesses,
        List<SyncGroup> syncGroups,
        List<Instance> instances,
        List<VirtualServer> virtualServers) {

    public VrrpConfig {
        scripts = List.copyOf(scripts);
        trackFiles = List.copyOf(trackFiles);
        trackProcesses = List.copyOf(trackProcesses);
        syncGroups = List.copyOf(syncGroups);
        instances = List.copyOf(instances);
        virtualServers = List.copyOf(virtualServers);
    }

    /** Returns a copy without the named {@code vrrp_script} blocks and the references to them. */
    public VrrpConfig withoutScripts(Set<String> names) {
        return new VrrpConfig(
                global,
                statics,
                scripts.stream().filter(script -> !names.contains(script.name())).toList(),
                trackFiles,
                trackProcesses,
                syncGroups.stream()
                        .map(each -> each.withTracking(each.tracking().withoutScripts(names)))
                        .toList(),
                instances.stream()
                        .map(each -> each.withTracking(each.tracking().withoutScripts(names)))
                        .toList(),
                virtualServers);
    }

    /** Returns the named instance, if it exists. */
    public Optional<Instance> instance(String name) {
        return instances.stream().filter(instance -> instance.name().equals(name)).findFirst();
    }

    /** Returns the sync group of an instance, if any. An instance belongs to at most one. */
    public Optional<SyncGroup> groupOf(String instance) {
        return syncGroups.stream().filter(group -> group.members().contains(instance)).findFirst();
    }
}
