package io.aplomb.sites.model;

/**
 * The two sites of a pairing. Immutable.
 *
 * @param identity a random text that both sites and their arbitrator share
 * @param main whether the local site is the main one, to which a failback leads
 */
public record Link(String identity, boolean main, Site local, Site peer) {}
