package io.aplomb.vip.keepalived.compile;

import io.aplomb.base.Diagnostics;
import io.aplomb.base.Suggestions;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.vip.keepalived.compile.TrackDraft.Item;
import io.aplomb.vip.keepalived.compile.TrackDraft.Kind;
import io.aplomb.vip.model.Track;
import io.aplomb.vip.model.TrackFile;
import io.aplomb.vip.model.TrackProcess;
import io.aplomb.vip.model.TrackScript;
import io.aplomb.vip.model.Tracking;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the weights of tracked items and drops weighted items that cannot apply. Weights on sync
 * group members would let the members disagree, and the address owner has a fixed priority
 * (keepalived manual, "VRRP synchronization group(s)" and "priority").
 */
final class TrackResolver {

    private static final int OWNER_PRIORITY = 255;

    private final Map<Kind, Map<String, Weights.Weight>> defaults = new EnumMap<>(Kind.class);

    private final Diagnostics diagnostics;
    private final Map<String, InstanceDraft> instances;

    TrackResolver(
            Drafts drafts,
            List<TrackScript> scripts,
            List<TrackFile> files,
            List<TrackProcess> processes,
            Diagnostics diagnostics) {
        this.diagnostics = diagnostics;
        this.instances = drafts.instances;

        scripts.forEach(s -> put(Kind.SCRIPT, s.name(), s.weight(), s.reverse()));
        files.forEach(f -> put(Kind.FILE, f.name(), f.weight(), f.reverse()));
        processes.forEach(p -> put(Kind.PROCESS, p.name(), p.weight(), p.reverse()));
    }

    private void put(Kind kind, String name, int weight, boolean reverse) {
        defaults.computeIfAbsent(kind, added -> new HashMap<>())
                .put(name, new Weights.Weight(weight, reverse));
    }

    Tracking ofGroup(GroupDraft group) {
        boolean owner =
                group.members.stream()
                        .map(member -> instances.get(member.text()))
                        .anyMatch(member -> member != null && member.priority == OWNER_PRIORITY);
        @Nullable String ignoreReason =
                owner ? "a member has priority 255, which never changes" : null;
        return tracking(group.tracking, ignoreReason, null, null);
    }

    Tracking ofInstance(InstanceDraft instance, @Nullable GroupDraft group) {
        String ignoreReason = null;
        if (instance.priority == OWNER_PRIORITY) {
            ignoreReason = "the priority 255 never changes";
        } else if (group != null && !group.weightsCount) {
            ignoreReason =
                    "the instances of the group '%s' must agree; track it in the group"
                            .formatted(group.name.text());
        }
        return tracking(
                instance.tracking,
                ignoreReason,
                group == null ? null : group.tracking,
                instance.interfaceWord);
    }

    private Tracking tracking(
            TrackDraft draft,
            @Nullable String ignoreReason,
            @Nullable TrackDraft group,
            @Nullable ConfigToken ownInterface) {
        Map<Kind, List<Track>> tracks = new EnumMap<>(Kind.class);
        for (Kind kind : Kind.values()) {
            List<Track> resolved = new ArrayList<>();
            for (Item item : draft.of(kind)) {
                Track track = resolve(kind, item);
                if (track != null
                        && !isOwn(kind, item, ownInterface)
                        && !isOfGroup(kind, item, group)
                        && !isWeightIgnored(item, track, ignoreReason)) {
                    resolved.add(track);
                }
            }
            tracks.put(kind, resolved);
        }
        return new Tracking(
                tracks.getOrDefault(Kind.INTERFACE, List.of()),
                tracks.getOrDefault(Kind.SCRIPT, List.of()),
                tracks.getOrDefault(Kind.FILE, List.of()),
                tracks.getOrDefault(Kind.PROCESS, List.of()));
    }

    /** Returns the reference with its effective weight, or null if the item is not declared. */
    private @Nullable Track resolve(Kind kind, Item item) {
        Weights.Weight weight = new Weights.Weight(0, false);
        if (kind != Kind.INTERFACE) {
            Set<String> names = defaults.getOrDefault(kind, Map.of()).keySet();
            if (!names.contains(item.name().text())) {
                reportUndeclared(item.name(), kind.declaredBy(), names, diagnostics);
                return null;
            }

            weight = defaults.getOrDefault(kind, Map.of()).getOrDefault(item.name().text(), weight);
        }
        Boolean reverse = item.reverse();
        Integer own = item.weight();
        return new Track(
                item.name().text(),
                own == null ? weight.value() : own,
                reverse == null ? own == null && weight.reverse() : reverse,
                item.name().position());
    }

    private boolean isOwn(Kind kind, Item item, @Nullable ConfigToken ownInterface) {
        if (kind != Kind.INTERFACE
                || ownInterface == null
                || !item.name().is(ownInterface.text())) {
            return false;
        }
        warn(item, "the instance always tracks its own interface", "remove it");
        return true;
    }

    private boolean isOfGroup(Kind kind, Item item, @Nullable TrackDraft group) {
        boolean both =
                group != null
                        && group.of(kind).stream()
                                .anyMatch(other -> other.name().is(item.name().text()));
        if (both) {
            warn(item, "the group already tracks it", "remove it here");
        }
        return both;
    }

    private boolean isWeightIgnored(Item item, Track track, @Nullable String ignoreReason) {
        if (ignoreReason == null || track.isFaultWhenDown()) {
            return false;
        }
        warn(
                item,
                "'%s' has a weight and is not tracked: %s"
                        .formatted(item.name().text(), ignoreReason),
                "write weight 0 if its failure should cause the fault state");
        return true;
    }

    private void warn(Item item, String message, String advice) {
        diagnostics.warning(item.name().position(), item.name().width(), message, advice);
    }

    /** Reports a reference to an undeclared name. */
    static void reportUndeclared(
            ConfigToken at, String what, Collection<String> known, Diagnostics diagnostics) {
        String message = "no %s '%s'; the reference is ignored".formatted(what, at.text());
        Suggestions.nearest(at.text(), known)
                .ifPresentOrElse(
                        near ->
                                diagnostics.warning(
                                        at.position(),
                                        at.width(),
                                        message,
                                        "did you mean '" + near + "'?"),
                        () -> diagnostics.warning(at.position(), at.width(), message));
    }
}
