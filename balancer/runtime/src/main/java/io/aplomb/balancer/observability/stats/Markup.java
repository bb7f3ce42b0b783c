package io.aplomb.balancer.observability.stats;

import io.aplomb.base.MarkupText;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** Escaping of text for HTML content, attributes and URLs. */
final class Markup {

    private Markup() {}

    /**
     * Escapes HTML special characters, since the text may come from the configuration or from
     * servers.
     */
    static String escape(String text) {
        return MarkupText.escape(text, "&#39;");
    }

    static String inUrl(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
