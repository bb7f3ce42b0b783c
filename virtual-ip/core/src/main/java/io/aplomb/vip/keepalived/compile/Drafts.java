package io.aplomb.vip.keepalived.compile;

import io.aplomb.base.Diagnostics;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.vip.model.VirtualServer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * All parsed blocks of a configuration, by name and in file order, before defaults and references
 * are resolved.
 */
final class Drafts {

    final GlobalDraft global = new GlobalDraft();
    final StaticDraft statics = new StaticDraft();
    final Map<String, TrackScriptDraft> scripts = new LinkedHashMap<>();
    final Map<String, TrackFileDraft> files = new LinkedHashMap<>();
    final Map<String, TrackProcessDraft> processes = new LinkedHashMap<>();
    final Map<String, GroupDraft> groups = new LinkedHashMap<>();
    final Map<String, InstanceDraft> instances = new LinkedHashMap<>();
    final Map<String, List<VirtualServer.Service>> serverGroups = new LinkedHashMap<>();
    final List<VirtualServerDraft> virtualServers = new ArrayList<>();

    /** Stores a draft under its name, or warns if the name is taken. */
    static <T> void put(Map<String, T> drafts, ConfigToken name, T draft, Diagnostics diagnostics) {
        if (drafts.putIfAbsent(name.text(), draft) != null) {
            diagnostics.warning(
                    name.position(),
                    name.width(),
                    "'%s' is defined twice; this block is ignored".formatted(name.text()));
        }
    }
}
