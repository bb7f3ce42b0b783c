package io.aplomb.balancer.nginx.compile;

import io.aplomb.balancer.haproxy.compile.FileResolver;
import io.aplomb.balancer.haproxy.syntax.Section;
import io.aplomb.balancer.haproxy.syntax.SectionKind;
import io.aplomb.base.Bytes;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Translator of {@code auth_basic_user_file} files to userlist sections. */
final class UserFiles {

    private static final String CLEAR = "{PLAIN}";

    /** The supported hashes: htpasswd's apr1, and crypt(3) MD5, SHA-2 and DES. */
    private static final Pattern HASH = Pattern.compile("\\$(?:apr1|[156])\\$.+|[./0-9A-Za-z]{13}");

    private final String directory;
    private final FileResolver files;
    private final NginxDiagnostics findings;
    private final Map<String, Section> lists = new LinkedHashMap<>();

    /**
     * Creates a translator.
     *
     * @param directory the configuration directory, the base of relative paths
     */
    UserFiles(String directory, FileResolver files, NginxDiagnostics findings) {
        this.directory = directory;
        this.files = files;
        this.findings = findings;
    }

    List<Section> sections() {
        return List.copyOf(lists.values());
    }

    /** Returns the name of the userlist for a file. */
    String listOf(ConfigToken file) throws InvalidLineException {
        String path = file.text().startsWith("/") ? file.text() : directory + file.text();
        Section list = lists.get(path);
        if (list == null) {
            list = read(file, path);
            lists.put(path, list);
        }
        return list.name();
    }

    private Section read(ConfigToken at, String path) throws InvalidLineException {
        SectionDraft list =
                new SectionDraft(SectionKind.USERLIST, at, "users-" + (lists.size() + 1));
        String text =
                switch (files.read(path)) {
                    case FileResolver.Content.Data(Bytes bytes) ->
                            new String(bytes.toArray(), StandardCharsets.ISO_8859_1);
                    case FileResolver.Content.Unreadable(String reason) ->
                            throw findings.refuse(
                                    at,
                                    path + ": " + reason,
                                    "the file must be readable when the configuration is loaded");
                };
        for (String line : text.lines().toList()) {
            String[] fields = line.split(":", -1);
            if (fields.length > 1 && !line.startsWith("#")) {
                findings.each(() -> list.add(at, user(at, fields[0], fields[1])));
            }
        }
        return list.build();
    }

    private List<String> user(ConfigToken at, String name, String password)
            throws InvalidLineException {
        if (password.startsWith(CLEAR)) {
            return List.of("user", name, "insecure-password", password.substring(CLEAR.length()));
        }
        if (!HASH.matcher(password).matches()) {
            throw findings.refuse(
                    at,
                    "the password of '%s' uses an unsupported hash".formatted(name),
                    "set it again with 'htpasswd -5' or 'openssl passwd -6'");
        }
        return List.of("user", name, "password", password);
    }
}
