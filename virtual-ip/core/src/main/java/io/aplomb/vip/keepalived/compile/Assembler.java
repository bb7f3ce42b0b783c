package io.aplomb.vip.keepalived.compile;

import io.aplomb.base.Diagnostics;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.vip.keepalived.KeepalivedFiles;
import io.aplomb.vip.keepalived.LoadOptions;
import io.aplomb.vip.model.Instance;
import io.aplomb.vip.model.SyncGroup;
import io.aplomb.vip.model.TrackFile;
import io.aplomb.vip.model.TrackProcess;
import io.aplomb.vip.model.TrackScript;
import io.aplomb.vip.model.VrrpConfig;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Builds the model from the drafts: resolves defaults, inheritance and references, and validates
 * the result.
 */
final class Assembler {

    private final Drafts drafts;
    private final LoadOptions options;
    private final Diagnostics diagnostics;
    private final NotifyScriptCheck notifyScripts;

    Assembler(Drafts drafts, KeepalivedFiles files, LoadOptions options, Diagnostics diagnostics) {
        this.drafts = drafts;
        this.options = options;
        this.diagnostics = diagnostics;
        this.notifyScripts = new NotifyScriptCheck(files, diagnostics);
    }

    VrrpConfig assemble() {
        List<TrackScript> scripts =
                drafts.scripts.values().stream()
                        .map(draft -> draft.build(drafts.global.scriptUser, diagnostics))
                        .filter(Objects::nonNull)
                        .toList();
        List<TrackFile> files =
                drafts.files.values().stream()
                        .map(draft -> draft.build(diagnostics))
                        .filter(Objects::nonNull)
                        .toList();
        List<TrackProcess> processes =
                drafts.processes.values().stream()
                        .map(draft -> draft.build(diagnostics))
                        .filter(Objects::nonNull)
                        .toList();
        drafts.statics.trackInterfaces(drafts, diagnostics);
        TrackResolver tracks = new TrackResolver(drafts, scripts, files, processes, diagnostics);
        Map<String, GroupDraft> groupOf = groupMembers();
        List<Instance> instances = instances(tracks, groupOf);
        List<SyncGroup> groups = groups(tracks);
        VrrpConfig config =
                new VrrpConfig(
                        new GlobalAssembler(drafts.global, options, diagnostics).assemble(),
                        drafts.statics.build(),
                        scripts,
                        files,
                        processes,
                        groups,
                        instances,
                        new ServerAssembler(drafts, diagnostics).assemble());
        warnOfScriptsWithoutSecurity(config);
        return config;
    }

    /** Maps each instance to its sync group and removes invalid members. */
    private Map<String, GroupDraft> groupMembers() {
        Map<String, GroupDraft> groupOf = new HashMap<>();
        for (GroupDraft group : drafts.groups.values()) {
            List<ConfigToken> listed = List.copyOf(group.members);
            group.members.clear();
            for (ConfigToken member : listed) {
                if (join(member, group, groupOf)) {
                    group.members.add(member);
                }
            }
            if (group.members.isEmpty()) {
                warn(
                        group.name,
                        "vrrp_sync_group '%s' has no members and is ignored".formatted(group.name));
            }
            if (group.members.size() == 1) {
                diagnostics.warning(
                        group.name.position(),
                        group.name.width(),
                        "vrrp_sync_group '%s' has one member only".formatted(group.name));
            }
        }
        drafts.groups.values().removeIf(group -> group.members.isEmpty());
        return groupOf;
    }

    /**
     * Assigns an instance to a group. Warns and returns false if it is unknown or already in one.
     */
    private boolean join(ConfigToken member, GroupDraft group, Map<String, GroupDraft> groupOf) {
        if (!drafts.instances.containsKey(member.text())) {
            TrackResolver.reportUndeclared(
                    member, "vrrp_instance", drafts.instances.keySet(), diagnostics);
            return false;
        }
        GroupDraft other = groupOf.putIfAbsent(member.text(), group);
        if (other != null) {
            warn(
                    member,
                    "'%s' is already in the group '%s' and is ignored here"
                            .formatted(member, other.name));
        }
        return other == null;
    }

    private List<Instance> instances(TrackResolver tracks, Map<String, GroupDraft> groupOf) {
        List<Instance> instances = new ArrayList<>();
        for (InstanceDraft draft : drafts.instances.values()) {
            @Nullable GroupDraft group = groupOf.get(draft.name.text());
            notifyScripts.check("INSTANCE", draft.name.text(), draft.notifications.scripts());
            instances.add(
                    new InstanceAssembler(draft, drafts.global, diagnostics)
                            .assemble(tracks.ofInstance(draft, group)));
        }
        new RouterIdCheck(diagnostics).check(instances, drafts.instances);
        return instances;
    }

    private List<SyncGroup> groups(TrackResolver tracks) {
        List<SyncGroup> groups = new ArrayList<>();
        GlobalDraft global = drafts.global;
        for (GroupDraft draft : drafts.groups.values()) {
            notifyScripts.check("GROUP", draft.name.text(), draft.notifications.scripts());
            groups.add(
                    new SyncGroup(
                            draft.name.text(),
                            draft.members.stream().map(ConfigToken::text).toList(),
                            tracks.ofGroup(draft),
                            draft.notifications.build(
                                    global.scriptUser,
                                    GlobalAssembler.mailsOfVrrp(global),
                                    global.notifyPriorityChanges),
                            draft.weightsCount,
                            draft.name.position()));
        }
        return groups;
    }

    /** Reports scripts that run without script security, as keepalived does at each start. */
    private void warnOfScriptsWithoutSecurity(VrrpConfig config) {
        if (drafts.global.scriptSecurity) {
            return;
        }
        boolean runs =
                !config.scripts().isEmpty()
                        || drafts.instances.values().stream()
                                .anyMatch(d -> !d.notifications.scripts().isEmpty());
        boolean asRoot =
                drafts.global.scriptUser == null || drafts.global.scriptUser.user().equals("root");
        if (runs && asRoot) {
            ConfigToken at = firstScript();
            diagnostics.notice(
                    at.position(),
                    at.width(),
                    "scripts may run as root although others can change them; enable_script_security"
                            + " and script_user in global_defs prevent that");
        }
    }

    private ConfigToken firstScript() {
        return drafts.scripts.isEmpty()
                ? drafts.instances.values().stream()
                        .filter(d -> !d.notifications.scripts().isEmpty())
                        .findFirst()
                        .orElseThrow()
                        .name
                : drafts.scripts.values().iterator().next().name;
    }

    private void warn(ConfigToken at, String message) {
        diagnostics.warning(at.position(), at.width(), message);
    }
}
