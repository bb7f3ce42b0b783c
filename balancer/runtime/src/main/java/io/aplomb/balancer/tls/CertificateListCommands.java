package io.aplomb.balancer.tls;

import io.aplomb.balancer.model.CertificateSearch;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The runtime API commands {@code show|add|del ssl crt-list}, with the responses of HAProxy 2.6
 * (management guide 9.3). A directory named by {@code crt} counts as a list. Thread-safe.
 */
public final class CertificateListCommands {

    private static final String CANNOT_EDIT = "Can't edit the crt-list: ";
    private static final String CANNOT_DELETE = "Can't delete the entry: ";

    private final Supplier<LoadedTlsContexts> running;

    /**
     * Creates the commands.
     *
     * @param running supplies the TLS contexts of the active configuration
     */
    public CertificateListCommands(Supplier<LoadedTlsContexts> running) {
        this.running = running;
    }

    /** Runs {@code show ssl crt-list [-n] [LIST]}. */
    public String show(List<String> arguments) {
        TlsFiles files = running.get().files();
        boolean numbered = !arguments.isEmpty() && arguments.getFirst().equals("-n");
        List<String> names = numbered ? arguments.subList(1, arguments.size()) : arguments;
        if (names.isEmpty() && numbered) {
            return "'show ssl crt-list -n' expects a filename or a directory\n";
        }
        if (names.isEmpty()) {
            return files.lists().keySet().stream()
                    .map(name -> name + "\n")
                    .collect(Collectors.joining());
        }
        CertificateList list = files.lists().get(withoutSlashes(names.getFirst()));
        if (list == null) {
            return "didn't find the specified filename\n";
        }
        StringBuilder out = new StringBuilder("# " + list.name() + "\n");
        for (CertificateList.Entry entry : list.entries()) {
            out.append(entry.file()).append(numbered ? ":" + entry.line() : "");
            out.append(entry.options().text());
            entry.filters().forEach(name -> out.append(' ').append(name));
            out.append('\n');
        }
        return out.toString();
    }

    /**
     * Runs {@code add ssl crt-list LIST FILE}.
     *
     * @param payload a complete line with options and names, used instead of FILE, or null
     */
    public String add(List<String> arguments, @Nullable String payload) {
        if (arguments.isEmpty()
                || (arguments.size() < 2 && (payload == null || payload.isBlank()))) {
            return "'add ssl crtlist' expects a filename and a certificate name\n";
        }
        TlsFiles files = running.get().files();
        String name = withoutSlashes(arguments.getFirst());
        CertificateList list = files.lists().get(name);
        if (list == null) {
            return CANNOT_EDIT + "crt-list '" + name + "' does not exist!\n";
        }
        String line = payload == null ? arguments.get(1) : payload.strip();
        if (line.contains("\n")) {
            return CANNOT_EDIT + "only one line of payload is supported!\n";
        }
        CertificateList.Entry entry;
        try {
            entry = CertificateList.Entry.parse(list.nextLine(), line, files.loader().search());
        } catch (IllegalArgumentException invalid) {
            return CANNOT_EDIT + invalid.getMessage() + "\n";
        }
        String file = entry.file();
        String error = validate(list, entry, files);
        if (error == null) {
            error = running.get().attempt(now -> now.withList(list.with(entry)));
        }
        return error != null
                ? CANNOT_EDIT + error
                : "Inserting certificate '%s' in crt-list '%s'%s\nSuccess!\n"
                        .formatted(
                                file, name, ".".repeat(new FileUses(running.get()).ofList(name)));
    }

    private static @Nullable String validate(
            CertificateList list, CertificateList.Entry entry, TlsFiles files) {
        for (String keyword : List.of("ca-file", "ca-verify-file", "crl-file")) {
            String named = entry.options().values().get(keyword);
            if (named != null
                    && !named.equals(CertificateSearch.SYSTEM_CA)
                    && !files.authorities().containsKey(named)
                    && !files.revocations().containsKey(named)) {
                return "'%s' : unable to load %s\n".formatted(keyword, named);
            }
        }
        String file = entry.file();
        if (list.isDirectory() && !file.startsWith(list.name() + "/")) {
            return "'%s' is a directory, certificate path '%s' must contain the directory path\n"
                    .formatted(list.name(), file);
        }
        if (list.isDirectory() && !list.entriesOf(file).isEmpty()) {
            return "file already exists in this directory!\n";
        }
        return missing(file, files);
    }

    private static @Nullable String missing(String file, TlsFiles files) {
        PemBundle bundle = files.certificates().get(file);
        return bundle == null
                ? "certificate '" + file + "' does not exist!\n"
                : bundle.certificates().isEmpty() ? "certificate '" + file + "' is empty!\n" : null;
    }

    /** Runs {@code del ssl crt-list LIST FILE[:LINE]}. */
    public String delete(List<String> arguments) {
        if (arguments.size() < 2) {
            return "'del ssl crtlist' expects a filename and a certificate name\n";
        }
        TlsFiles files = running.get().files();
        String name = withoutSlashes(arguments.getFirst());
        CertificateList list = files.lists().get(name);
        if (list == null) {
            return CANNOT_DELETE + "crt-list '" + name + "' does not exist!\n";
        }
        String[] parts = arguments.get(1).split(":", 2);
        if (parts.length > 1 && !parts[1].matches("[0-9]+")) {
            return CANNOT_DELETE
                    + "wrong line number after colons in '%s'!\n".formatted(arguments.get(1));
        }
        String file = parts[0];
        String missing = missing(file, files);
        if (missing != null) {
            return CANNOT_DELETE + missing;
        }
        List<CertificateList.Entry> found = list.entriesOf(file);
        String wanted = parts.length > 1 ? parts[1] : "";
        List<CertificateList.Entry> chosen =
                found.stream()
                        .filter(e -> wanted.isEmpty() || wanted.equals("" + e.line()))
                        .toList();
        if (chosen.size() != 1) {
            return CANNOT_DELETE + lookupError(list, file, found, chosen.isEmpty());
        }
        return delete(list, chosen.getFirst());
    }

    private static String lookupError(
            CertificateList list, String file, List<CertificateList.Entry> found, boolean none) {
        if (found.isEmpty()) {
            return "certificate '%s' can't be found in crt-list '%s'!\n"
                    .formatted(file, list.name());
        }
        String lines =
                found.stream().map(e -> "" + e.line()).collect(Collectors.joining(", ", "(", ")"));
        return none
                ? ("found a certificate '%s' but the line number is incorrect, please specify a"
                                + " correct line number preceded by colons %s!\n")
                        .formatted(file, lines)
                : ("found the certificate '%s' in several entries, please specify a line number"
                                + " preceded by colons %s!\n")
                        .formatted(file, lines);
    }

    private String delete(CertificateList list, CertificateList.Entry entry) {
        List<String> frontends = new FileUses(running.get()).defaultOf(list);
        if (entry.equals(list.entries().getFirst()) && !frontends.isEmpty()) {
            return (CANNOT_DELETE
                            + "certificate '%s' cannot be deleted, it is used as default"
                            + " certificate by the following frontends:\n\t- %s\n\n")
                    .formatted(entry.file(), String.join("\n\t- ", frontends));
        }
        String error = running.get().attempt(now -> now.withList(list.without(entry)));
        return error != null
                ? CANNOT_DELETE + error
                : "Entry '%s' deleted in crtlist '%s'!\n".formatted(entry.file(), list.name());
    }

    private static String withoutSlashes(String name) {
        return name.replaceFirst("(?<=[^/])/+$", "");
    }
}
