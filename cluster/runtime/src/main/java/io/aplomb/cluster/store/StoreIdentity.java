package io.aplomb.cluster.store;

/**
 * Identity of the data in a store directory.
 *
 * @param generation 1 for a new cluster; increases each time {@link Store#rebuild} abandons a
 *     majority
 */
public record StoreIdentity(String clusterId, long generation, MemberId self) {}
