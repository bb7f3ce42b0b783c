package io.aplomb.balancer.model;

/**
 * A {@code cache} section (manual 6.2.1).
 *
 * @param maxObjectBytes the maximum size of one response, including its head
 * @param maxAgeSeconds the maximum lifetime of an entry
 * @param processesVary whether responses with a Vary header are stored
 * @param maxVariants {@code max-secondary-entries}: the maximum number of responses per URI
 */
public record CacheSection(
        String name,
        long totalBytes,
        long maxObjectBytes,
        int maxAgeSeconds,
        boolean processesVary,
        int maxVariants) {}
