package io.aplomb.balancer.observability.log;

import java.time.ZoneId;
import org.jspecify.annotations.Nullable;

/**
 * Who logs: what goes into the headers of all lines.
 *
 * @param hostName of {@code log-send-hostname}, null without it: HAProxy's headers then name nobody
 * @param tag of {@code log-tag} in the global section, or the program's name
 * @param zone of the times in headers
 */
public record LogIdentity(@Nullable String hostName, String tag, long pid, ZoneId zone) {}
