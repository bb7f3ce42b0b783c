package io.aplomb.daemon.capability;

import io.aplomb.api.platform.DatabaseStatus;
import io.aplomb.api.platform.MirrorStatus;
import io.aplomb.api.platform.SiteStatus;
import java.util.List;
import java.util.Optional;

/**
 * Immutable status of the capabilities, as one machine sees it.
 *
 * @param databases the replica sets, with the live state of the machine's own servers only
 * @param mirrors likewise, with the live state of its own members only
 * @param site empty unless its node is the coordinator of a linked site
 */
public record LocalStatus(
        List<DatabaseStatus> databases, List<MirrorStatus> mirrors, Optional<SiteStatus> site) {
    /** The status of a machine on which no node is running. */
    public static final LocalStatus NONE = new LocalStatus(List.of(), List.of(), Optional.empty());

    /** Makes an immutable copy of the lists. */
    public LocalStatus {
        databases = List.copyOf(databases);
        mirrors = List.copyOf(mirrors);
    }

    LocalStatus withDatabases(List<DatabaseStatus> all) {
        return new LocalStatus(all, mirrors, site);
    }

    LocalStatus withMirrors(List<MirrorStatus> all) {
        return new LocalStatus(databases, all, site);
    }

    LocalStatus withSite(Optional<SiteStatus> own) {
        return new LocalStatus(databases, mirrors, own);
    }
}
