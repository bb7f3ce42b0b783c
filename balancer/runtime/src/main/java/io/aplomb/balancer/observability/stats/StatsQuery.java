package io.aplomb.balancer.observability.stats;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/**
 * Options of a statistics page request, parsed from the text after the {@code stats uri}, such as
 * {@code ;csv;norefresh?scope=web}.
 *
 * @param result result of the last action, such as DONE; empty for none
 * @param scope substring of the proxy names to show; empty for all
 */
record StatsQuery(
        Form form,
        boolean upOnly,
        boolean withoutMaintenance,
        boolean noRefresh,
        String result,
        String scope) {

    /** Maximum scope length, as on HAProxy's page. */
    static final int MAX_SCOPE = 20;

    /** The response format. The HTML page declares its UTF-8 encoding itself. */
    enum Form {
        HTML("text/html"),
        CSV("text/plain"),
        TYPED("text/plain"),
        JSON("application/json"),
        JSON_SCHEMA("application/json");

        private final String contentType;

        Form(String contentType) {
            this.contentType = contentType;
        }

        String contentType() {
            return contentType;
        }
    }

    static StatsQuery parse(String afterUri) {
        Form form = Form.HTML;
        boolean upOnly = false;
        boolean withoutMaintenance = false;
        boolean noRefresh = false;
        String result = "";
        String scope = "";
        for (String option : afterUri.split("[;?&]", -1)) {
            switch (option) {
                case "csv" -> form = Form.CSV;
                case "typed" -> form = Form.TYPED;
                case "json" -> form = Form.JSON;
                case "json-schema" -> form = Form.JSON_SCHEMA;
                case "up" -> upOnly = true;
                case "no-maint" -> withoutMaintenance = true;
                case "norefresh" -> noRefresh = true;
                default -> {
                    if (option.startsWith("st=")) {
                        result = option.substring("st=".length());
                    } else if (option.startsWith("scope=")) {
                        scope = decode(option.substring("scope=".length()));
                    }
                }
            }
        }
        return new StatsQuery(form, upOnly, withoutMaintenance, noRefresh, result, scope);
    }

    /** Returns a link suffix with the given options followed by the current scope. */
    String link(boolean up, boolean refreshOff, String more) {
        return more
                + (up ? ";up" : "")
                + (refreshOff ? ";norefresh" : "")
                + (scope.isEmpty() ? "" : "?scope=" + Markup.inUrl(scope));
    }

    boolean shows(String proxyName) {
        return proxyName.toLowerCase(Locale.ROOT).contains(scope.toLowerCase(Locale.ROOT));
    }

    static String decode(String text) {
        try {
            String decoded = URLDecoder.decode(text, StandardCharsets.UTF_8);
            return decoded.length() > MAX_SCOPE ? decoded.substring(0, MAX_SCOPE) : decoded;
        } catch (IllegalArgumentException invalidEscape) {
            return "";
        }
    }
}
