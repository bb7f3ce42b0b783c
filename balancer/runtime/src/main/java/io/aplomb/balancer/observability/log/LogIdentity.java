package io.aplomb.balancer.observability.log;

import java.time.ZoneId;
import org.jspecify.annotations.Nullable;

/**
 * The sender information in log headers.
 *
 * @param hostName the value of {@code log-send-hostname}, or null, in which case HAProxy's headers
 *     omit the real host name
 * @param tag the global {@code log-tag}, or the program name
 * @param zone the time zone of header timestamps
 */
public record LogIdentity(@Nullable String hostName, String tag, long pid, ZoneId zone) {}
