package io.aplomb.balancer.model;

import io.aplomb.balancer.expr.SampleExpression;

/**
 * {@code do-resolve}: the address of a name goes into a variable (manual 4.2).
 *
 * @param variable stays as it is when there is no address
 * @param prefersV4 IPv4 is asked for first, else IPv6
 * @param name a host name without a port
 */
public record NameLookup(
        String variable, Resolvers resolvers, boolean prefersV4, SampleExpression name) {}
