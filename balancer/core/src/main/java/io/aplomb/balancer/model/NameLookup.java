package io.aplomb.balancer.model;

import io.aplomb.balancer.expr.SampleExpression;

/**
 * {@code do-resolve}: resolves a host name into a variable (manual 4.2).
 *
 * @param variable the target, unchanged if the name does not resolve
 * @param prefersV4 whether to query IPv4 before IPv6
 * @param name a host name without a port
 */
public record NameLookup(
        String variable, Resolvers resolvers, boolean prefersV4, SampleExpression name) {}
