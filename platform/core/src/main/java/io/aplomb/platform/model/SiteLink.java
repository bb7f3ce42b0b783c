package io.aplomb.platform.model;

import io.aplomb.base.net.IpAddress;
import java.util.Map;

/**
 * A site's relation to the other site.
 *
 * @param main whether this is the main site
 * @param peer the other site's first node
 * @param peerAddress that node's address
 * @param options the options of {@code aplomb site set}
 */
public record SiteLink(
        boolean main, String peer, IpAddress peerAddress, Map<String, String> options) {}
