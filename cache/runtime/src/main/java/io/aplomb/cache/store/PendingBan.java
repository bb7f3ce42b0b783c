package io.aplomb.cache.store;

import io.aplomb.cache.ban.Ban;

/**
 * A ban that some object has not been tested against.
 *
 * @param number its position among all bans of its store, from 1
 * @param addedMs the time at which it was added, since the epoch
 */
public record PendingBan(long number, Ban ban, long addedMs) {}
