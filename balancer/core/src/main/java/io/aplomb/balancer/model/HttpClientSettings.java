package io.aplomb.balancer.model;

import org.jspecify.annotations.Nullable;

/**
 * {@code httpclient.*}: how the program's own requests reach their servers (manual 3.1).
 *
 * @param caFile the authorities it trusts, null for those of the machine
 * @param verifies whether certificates of servers are verified at all
 * @param resolvers who is asked for addresses, null for the machine's resolver
 * @param prefersV4 which family is tried first, null where nothing is said
 */
public record HttpClientSettings(
        @Nullable String caFile,
        boolean verifies,
        @Nullable Resolvers resolvers,
        @Nullable Boolean prefersV4) {}
