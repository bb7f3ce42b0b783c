package io.aplomb.balancer.model;

import org.jspecify.annotations.Nullable;

/**
 * A {@code cache} section (manual 6.2.1).
 *
 * @param maxObjectBytes the maximum size of one response, including its head
 * @param maxAgeSeconds the maximum lifetime of an entry
 * @param processesVary whether responses with a Vary header are stored
 * @param maxVariants {@code max-secondary-entries}: the maximum number of responses per URI
 * @param staleWhileRevalidateSeconds the default for the directive of that name (RFC 5861)
 * @param staleIfErrorSeconds the default for the directive of that name (RFC 5861)
 * @param addsCacheStatus whether responses get a Cache-Status header (RFC 9211)
 * @param program the policy that decides in place of the settings, or null
 * @param file the file that holds the objects, or null to keep them in memory
 * @param sliceBytes the size of the parts in which ranges are fetched and stored, or 0
 */
public record CacheSection(
        String name,
        long totalBytes,
        long maxObjectBytes,
        int maxAgeSeconds,
        boolean processesVary,
        int maxVariants,
        int staleWhileRevalidateSeconds,
        int staleIfErrorSeconds,
        boolean addsCacheStatus,
        @Nullable Program program,
        @Nullable String file,
        int sliceBytes) {

    /** A policy other than HAProxy's: a compiled VCL program, or nginx's directives. */
    public interface Program {}

    /** Returns a copy with another size and program. */
    public CacheSection with(long sizeBytes, long objectBytes, @Nullable Program other) {
        return new CacheSection(
                name,
                sizeBytes,
                objectBytes,
                maxAgeSeconds,
                processesVary,
                maxVariants,
                staleWhileRevalidateSeconds,
                staleIfErrorSeconds,
                addsCacheStatus,
                other,
                file,
                sliceBytes);
    }

    /** Returns a copy with another file. */
    public CacheSection inFile(@Nullable String path) {
        return new CacheSection(
                name,
                totalBytes,
                maxObjectBytes,
                maxAgeSeconds,
                processesVary,
                maxVariants,
                staleWhileRevalidateSeconds,
                staleIfErrorSeconds,
                addsCacheStatus,
                program,
                path,
                sliceBytes);
    }
}
