package io.aplomb.balancer.model;

import java.util.Locale;
import java.util.Map;

/**
 * The {@code types} and {@code default_type} of a location.
 *
 * @param byExtension the types by lower-case extension
 */
public record MediaTypes(Map<String, String> byExtension, String defaultType) {
    public MediaTypes {
        byExtension = Map.copyOf(byExtension);
    }

    /** Returns the type for the extension of a request's path. */
    public String of(String uri) {
        int dot = uri.lastIndexOf('.');
        return dot <= uri.lastIndexOf('/') + 1
                ? defaultType
                : byExtension.getOrDefault(
                        uri.substring(dot + 1).toLowerCase(Locale.ROOT), defaultType);
    }
}
