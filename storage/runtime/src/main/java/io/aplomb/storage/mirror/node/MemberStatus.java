package io.aplomb.storage.mirror.node;

import io.aplomb.storage.mirror.Mark;

/**
 * The live state of a mirror on one node. Immutable.
 *
 * @param lagMs on a target, the age of the last complete run; otherwise, or without one, -1
 * @param verifiedMs as in the directory's {@link Mark}
 * @param progress the long work that is in progress, or empty
 * @param problem what needs attention, or empty
 */
public record MemberStatus(long lagMs, long verifiedMs, String progress, String problem) {}
