package io.aplomb.databases.model;

import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.stream.LongStream;

/**
 * The GTID domain in which a Galera cluster logs its writes for another site. Immutable.
 *
 * <p>Each server numbers the writes itself, so all must begin a domain with the same data. The
 * writer therefore begins it as a new cluster with its own UUID, and the others copy its data.
 *
 * @param id the epoch in which it was begun; 0 if the cluster has no binary log
 * @param pending whether the writer has not served in it yet, and may still have its earlier data
 */
public record GtidDomain(long id, boolean pending) {
    /** The value for a cluster that has never had a copy at another site. */
    public static final GtidDomain NONE = new GtidDomain(0, false);

    /** Returns whether the servers write a binary log. */
    public boolean isLogged() {
        return id != 0;
    }

    /** Returns the UUID that the cluster of a set has in this domain. */
    public String clusterUuid(String identity) {
        return isLogged()
                ? UUID.nameUUIDFromBytes((identity + "/" + id).getBytes(StandardCharsets.UTF_8))
                        .toString()
                : identity;
    }

    /**
     * Returns whether a UUID is one that the cluster of a set may have had in an earlier domain.
     */
    public boolean follows(String uuid, String identity) {
        return LongStream.range(0, id)
                .anyMatch(each -> new GtidDomain(each, false).clusterUuid(identity).equals(uuid));
    }
}
