package io.aplomb.balancer.htaccess;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.base.net.IpAddress;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the decisions about the requests of {@code sites.txt}. */
class DirectoryWalkTest {
    private static final String ROOT = "/site";
    private static final Pattern REQUEST =
            Pattern.compile("> (?:([A-Z]+) )?([^ ?]+)\\??(\\S*)(?: \\| (\\S+): (.*))? [-=]> (.*)");

    /** Files in memory, by their paths. The text "unreadable" cannot be read. */
    private record Site(Map<String, String> files) implements FileTree {
        @Override
        public Kind kind(String path) {
            String directory = path.replaceFirst("/?$", "/");
            return files.containsKey(path)
                    ? Kind.FILE
                    : files.keySet().stream().anyMatch(each -> each.startsWith(directory))
                            ? Kind.DIRECTORY
                            : Kind.NOTHING;
        }

        @Override
        public Htaccess rules(String path) throws IOException {
            String text = Objects.requireNonNull(files.get(path));
            if (text.equals("unreadable")) {
                throw new IOException(path + " cannot be read");
            }
            return Htaccess.parse(text);
        }

        @Override
        public String toString() {
            return "";
        }
    }

    static List<Arguments> requests() throws IOException {
        List<Arguments> requests = new ArrayList<>();
        Site site = new Site(new HashMap<>());
        String file = "";
        try (InputStream in = DirectoryWalkTest.class.getResourceAsStream("sites.txt")) {
            for (String line :
                    new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList()) {
                if (line.startsWith("===")) {
                    site = new Site(new HashMap<>());
                } else if (line.startsWith("+ ")) {
                    for (String name : line.substring(2).split(" ", 0)) {
                        site.files.put(ROOT + "/" + name, "");
                    }
                } else if (line.startsWith("--- ")) {
                    file = ROOT + line.substring(4).replaceFirst("/?$", "/") + Htaccess.NAME;
                } else if (line.startsWith("> ")) {
                    requests.add(Arguments.of(line, site));
                } else if (!line.isEmpty()) {
                    site.files.merge(file, line + "\r\n", String::concat);
                }
            }
        }
        return requests;
    }

    @ParameterizedTest
    @MethodSource("requests")
    void request_getsTheListedResult(String line, FileTree site) {
        Matcher parts = REQUEST.matcher(line);
        assertThat(parts.matches()).isTrue();
        Map<String, String> fields = new HashMap<>(Map.of("host", "example.org"));
        if (parts.group(4) != null) {
            fields.put(parts.group(4).toLowerCase(Locale.ROOT), parts.group(5));
        }
        String method = Objects.requireNonNullElse(parts.group(1), "GET");

        String result =
                switch (decide(site, method, parts.group(2), parts.group(3), fields)) {
                    case Decision.Proceed it ->
                            it.fields().isEmpty() ? "pass" : "pass " + it.fields();
                    case Decision.Refuse it -> "" + it.status();
                    case Decision.Redirect it -> it.status() + " " + it.location();
                    case Decision.Script it ->
                            "script " + it.path() + (it.query().isEmpty() ? "" : "?" + it.query());
                };

        assertThat(result).as(line).isEqualTo(parts.group(6));
    }

    @Test
    void refusal_namesTheFileAndTheLine() {
        Site site =
                new Site(
                        Map.of(
                                "/site/a/.htaccess",
                                "unreadable",
                                "/site/b/.htaccess",
                                "\nRequire host x"));

        assertThat(decide(site, "GET", "/a/f", "", Map.of()))
                .isEqualTo(new Decision.Refuse(403, "/site/a/.htaccess cannot be read"));
        assertThat(decide(site, "GET", "/b/f", "", Map.of()))
                .isEqualTo(
                        new Decision.Refuse(
                                403, "/site/b/.htaccess:2: Require with 'host' is not supported"));
    }

    private static Decision decide(
            FileTree site, String method, String path, String query, Map<String, String> fields) {
        Request request =
                new Request(
                        method,
                        method + " " + path + " HTTP/1.1",
                        path,
                        query,
                        fields,
                        IpAddress.LOOPBACK_V4,
                        false,
                        Request.Round.FIRST);
        return DirectoryWalk.decide(request, site, ROOT, ROOT, path);
    }
}
