package io.aplomb.balancer.model;

/**
 * A {@code cache} section (manual 6.2.1).
 *
 * @param maxObjectBytes of one response, its head included
 * @param maxAgeSeconds nothing is kept for longer
 * @param processesVary whether responses with a Vary field are stored
 * @param maxVariants {@code max-secondary-entries}: responses for one URI
 */
public record CacheSection(
        String name,
        long totalBytes,
        long maxObjectBytes,
        int maxAgeSeconds,
        boolean processesVary,
        int maxVariants) {}
