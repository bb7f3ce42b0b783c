package io.aplomb.progres.web;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;

/** Builder for an HTML page that escapes inserted text. Not thread-safe. */
final class Html {

    private static final String SERVER = server();

    private final Language language;
    private final String root;
    private final StringBuilder body = new StringBuilder();

    private Html(Language language, String root) {
        this.language = language;
        this.root = root;
    }

    static Html of(HttpServletRequest request) {
        return new Html(Language.of(request), request.getContextPath());
    }

    Language language() {
        return language;
    }

    /** Appends markup without escaping. */
    Html add(String markup) {
        body.append(markup);
        return this;
    }

    /** Appends markup whose {@code %s} placeholders are replaced with escaped texts. */
    Html add(String markup, Object... texts) {
        Object[] safe = new Object[texts.length];
        for (int i = 0; i < texts.length; i++) {
            safe[i] = escape(String.valueOf(texts[i]));
        }
        return add(markup.formatted(safe));
    }

    String text(String key) {
        return language.text(key);
    }

    /** Returns the URL of a path within this application. */
    String address(String path) {
        return root + path;
    }

    static String escape(String text) {
        StringBuilder safe = new StringBuilder(text.length() + 16);
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            switch (c) {
                case '&' -> safe.append("&amp;");
                case '<' -> safe.append("&lt;");
                case '>' -> safe.append("&gt;");
                case '"' -> safe.append("&quot;");
                case '\'' -> safe.append("&#39;");
                default -> safe.append(c);
            }
        }
        return safe.toString();
    }

    /** Adds the header and footer, and sends the page. */
    void send(HttpServletResponse response, int status) throws IOException {
        byte[] page = (head() + body + foot()).getBytes(StandardCharsets.UTF_8);
        response.setStatus(status);
        response.setContentType("text/html; charset=utf-8");
        response.setHeader("Cache-Control", "no-store");
        response.setHeader(
                "Content-Security-Policy", "default-src 'none'; style-src 'self'; img-src 'self'");
        response.setHeader("X-Content-Type-Options", "nosniff");
        response.setHeader("Referrer-Policy", "same-origin");
        response.setContentLength(page.length);
        response.getOutputStream().write(page);
    }

    private String head() {
        StringBuilder languages = new StringBuilder();
        for (Language other : Language.values()) {
            languages.append(
                    "<a href=\"?lang=%1$s\" lang=\"%1$s\" hreflang=\"%1$s\"%2$s>%3$s</a>\n"
                            .formatted(
                                    other.tag(),
                                    other == language ? " aria-current=\"true\"" : "",
                                    other.ownName()));
        }
        return """
        <!DOCTYPE html>
        <html lang="%s">
        <head>
        <meta charset="utf-8">
        <meta name="viewport" content="width=device-width, initial-scale=1">
        <title>%s – %s</title>
        <link rel="stylesheet" href="%s">
        </head>
        <body>
        <a class="skip" href="#content">%s</a>
        <header>
        <p class="brand"><a href="%s">%s</a> <span>%s</span></p>
        <nav>
        <a href="%s">%s</a>
        </nav>
        <nav class="languages" aria-label="%s">
        %s</nav>
        </header>
        <main id="content">
        """
                .formatted(
                        language.tag(),
                        text("title"),
                        text("subtitle"),
                        address("/progres.css"),
                        text("skip"),
                        address("/"),
                        text("title"),
                        text("subtitle"),
                        address("/status"),
                        text("follow"),
                        text("languages"),
                        languages);
    }

    private String foot() {
        return """
        </main>
        <footer><p>%s %s</p></footer>
        </body>
        </html>
        """
                .formatted(text("served"), escape(SERVER));
    }

    /** Returns the name that identifies this server instance. */
    private static String server() {
        String route = System.getProperty("jvmRoute", "Tomcat");
        try {
            return route + ", " + InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException unresolved) {
            return route;
        }
    }
}
