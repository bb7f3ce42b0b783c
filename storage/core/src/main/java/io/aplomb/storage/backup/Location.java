package io.aplomb.storage.backup;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The address of a repository. Immutable. */
public sealed interface Location {
    /** The error for a text that {@link #parse} does not accept. */
    String FORM =
            "a location is /DIRECTORY, sftp:USER@HOST[:PORT]:/DIRECTORY, s3:https://HOST/BUCKET[/PREFIX][?region=REGION&bucket-lookup=dns|path] or rest:https://HOST[/PATH]";

    /** A directory that every node has mounted. */
    record Mounted(String path) implements Location {}

    /** A directory on an SSH server. */
    record Sftp(String user, String host, int port, String path) implements Location {}

    /**
     * A bucket.
     *
     * @param url the scheme and host of its server, its name and an optional prefix
     * @param region the region for which requests are signed; if empty, the server is asked
     * @param lookup if empty, it depends on the provider
     */
    record S3(String url, Optional<String> region, Optional<BucketLookup> lookup)
            implements Location {}

    /** The place of a bucket's name in a request: before the server's name, or in the path. */
    enum BucketLookup {
        DNS,
        PATH;

        /** Returns the name in a location, which is also that of restic's option. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * A server of restic's REST protocol. It may be append-only, so nothing is ever deleted there.
     */
    record Rest(String url) implements Location {
        /**
         * Returns the URL with credentials, or empty unless they have the form {@code
         * USER:PASSWORD}.
         */
        public Optional<String> withLogin(String credentials) {
            String[] parts = credentials.strip().split(":", 2);
            return parts.length < 2
                    ? Optional.empty()
                    : Optional.of(
                            url.replace(
                                    "://",
                                    "://%s:%s@".formatted(encode(parts[0]), encode(parts[1]))));
        }

        private static String encode(String text) {
            return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
        }
    }

    /**
     * Parses {@code /PATH}, {@code sftp:USER@HOST[:PORT]:/PATH}, {@code s3:URL} or {@code
     * rest:URL}.
     */
    static Optional<Location> parse(String text) {
        Matcher sftp =
                Pattern.compile(
                                "sftp:(\\w[\\w.-]*)@(?:(\\w[\\w.-]*)|\\[([\\da-fA-F:]+)])(?::(\\d{1,5}))?:(/\\P{Cntrl}+)")
                        .matcher(text);
        if (sftp.matches()) {
            return Optional.of(
                    new Sftp(
                            sftp.group(1),
                            Objects.requireNonNullElse(sftp.group(2), sftp.group(3)),
                            Integer.parseInt(Objects.requireNonNullElse(sftp.group(4), "22")),
                            sftp.group(5)));
        }
        if (text.matches("rest:https?://[\\w.:\\[\\]-]+(/[\\w./-]*)?")) {
            return Optional.of(new Rest(text.substring("rest:".length())));
        }
        if (text.startsWith("s3:")) {
            return parseS3(text);
        }
        return text.matches("/\\P{Cntrl}+") ? Optional.of(new Mounted(text)) : Optional.empty();
    }

    /** Each of the two options can occur once, in any order. */
    private static Optional<Location> parseS3(String text) {
        Matcher s3 =
                Pattern.compile(
                                "s3:(https?://[\\w.:\\[\\]-]+/[\\w./-]+)(?:\\?([^&]+)(?:&([^&]+))?)?")
                        .matcher(text);
        if (!s3.matches()) {
            return Optional.empty();
        }
        List<String> options =
                Stream.of(s3.group(2), s3.group(3)).filter(Objects::nonNull).toList();
        Optional<String> region =
                options.stream()
                        .filter(each -> each.matches("region=[\\w-]+"))
                        .map(each -> each.substring("region=".length()))
                        .findFirst();
        Optional<BucketLookup> lookup =
                Stream.of(BucketLookup.values())
                        .filter(each -> options.contains("bucket-lookup=" + each.label()))
                        .findFirst();
        return region.stream().count() + lookup.stream().count() == options.size()
                ? Optional.of(new S3(s3.group(1), region, lookup))
                : Optional.empty();
    }
}
