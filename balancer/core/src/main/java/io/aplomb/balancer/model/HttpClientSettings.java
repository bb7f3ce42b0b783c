package io.aplomb.balancer.model;

import org.jspecify.annotations.Nullable;

/**
 * Settings of the proxy's internal HTTP client ({@code httpclient.*}, manual 3.1).
 *
 * @param caFile the trusted authorities, or null for the system's
 * @param verifies whether server certificates are verified
 * @param resolvers the resolvers section, or null for the system resolver
 * @param prefersV4 whether IPv4 is tried first, or null if not configured
 */
public record HttpClientSettings(
        @Nullable String caFile,
        boolean verifies,
        @Nullable Resolvers resolvers,
        @Nullable Boolean prefersV4) {}
