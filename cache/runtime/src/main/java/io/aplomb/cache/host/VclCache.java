package io.aplomb.cache.host;

import io.aplomb.balancer.model.CacheSection;
import io.aplomb.cache.engine.BodyFilters;
import io.aplomb.cache.policy.Policy;

/**
 * A VCL policy as the program of a {@code cache} section.
 *
 * @param onClose runs when the configuration is no longer the current one
 */
public record VclCache(Policy policy, BodyFilters filters, Runnable onClose)
        implements CacheSection.Program {}
