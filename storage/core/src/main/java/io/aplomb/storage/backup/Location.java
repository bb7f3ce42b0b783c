package io.aplomb.storage.backup;

import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The address of a repository. Immutable. */
public sealed interface Location {
    /** The error for a text that {@link #parse} does not accept. */
    String FORM =
            "a location is /DIRECTORY, sftp:USER@HOST[:PORT]:/DIRECTORY or s3:https://HOST/BUCKET[/PREFIX]";

    /** A directory that every node has mounted. */
    record Mounted(String path) implements Location {}

    /** A directory on an SSH server. */
    record Sftp(String user, String host, int port, String path) implements Location {}

    /** A bucket, with the scheme and host of its server and an optional prefix. */
    record S3(String url) implements Location {}

    /** Parses {@code /PATH}, {@code sftp:USER@HOST[:PORT]:/PATH} or {@code s3:URL}. */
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
        if (text.matches("s3:https?://[\\w.:\\[\\]-]+/[\\w./-]+")) {
            return Optional.of(new S3(text.substring("s3:".length())));
        }
        return text.matches("/\\P{Cntrl}+") ? Optional.of(new Mounted(text)) : Optional.empty();
    }
}
