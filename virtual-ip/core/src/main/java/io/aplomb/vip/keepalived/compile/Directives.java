package io.aplomb.vip.keepalived.compile;

import io.aplomb.vip.keepalived.KeepalivedFiles;

/** Holder of the parsers for all block types. */
final class Directives {

    private final GlobalDirectives global;
    private final Registry<TrackScriptDraft> scripts = TrackScriptDraft.registry();
    private final Registry<TrackFileDraft> files = TrackFileDraft.registry();
    private final Registry<TrackProcessDraft> processes = TrackProcessDraft.registry();
    private final Registry<GroupDraft> groups;
    private final AddressReader addresses;
    private final RouteReader routes;
    private final RuleReader rules;
    private final InstanceDirectives instances;
    private final VirtualServerDirectives servers;

    Directives(BlockReader blocks, KeepalivedFiles systemFiles) {
        global = new GlobalDirectives(blocks);
        groups = GroupDraft.registry(blocks);
        addresses = new AddressReader(blocks);
        RouteTables tables = new RouteTables(systemFiles);
        routes = new RouteReader(blocks, tables);
        rules = new RuleReader(blocks, tables);
        instances = new InstanceDirectives(blocks, addresses, routes, rules);
        servers = new VirtualServerDirectives(blocks);
    }

    GlobalDirectives global() {
        return global;
    }

    Registry<TrackScriptDraft> scripts() {
        return scripts;
    }

    Registry<TrackFileDraft> files() {
        return files;
    }

    Registry<TrackProcessDraft> processes() {
        return processes;
    }

    Registry<GroupDraft> groups() {
        return groups;
    }

    AddressReader addresses() {
        return addresses;
    }

    RouteReader routes() {
        return routes;
    }

    RuleReader rules() {
        return rules;
    }

    InstanceDirectives instances() {
        return instances;
    }

    VirtualServerDirectives servers() {
        return servers;
    }
}
