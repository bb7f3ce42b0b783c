package io.aplomb.platform.apply;

import io.aplomb.balancer.expr.value.Regexes;
import io.aplomb.balancer.htaccess.Htaccess;
import io.aplomb.platform.model.Application;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.model.Program;
import io.aplomb.platform.node.FileList;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The check of the {@code .htaccess} files in the directories that an application serves from its
 * release. The web servers refuse every request to which a rule may apply that they cannot
 * interpret, so such a release would fail or lose pages.
 */
final class HtaccessFiles {
    /** One file can have many rules of one kind. */
    private static final int MAX_PROBLEMS = 10;

    /**
     * A file that concerns a client.
     *
     * @param url the path of its directory
     */
    private record Served(String name, String url, Htaccess rules) {}

    private HtaccessFiles() {}

    /** Throws the rules of a site that cannot be interpreted. */
    static void require(Source source, Platform site) throws IOException {
        for (Application application : site.applications()) {
            List<String> problems = new ArrayList<>();
            String url = "";
            for (Served file : served(source, application)) {
                file.rules.problems().forEach(each -> problems.add(file.name + ":" + each));
                url = url.isEmpty() && !problems.isEmpty() ? file.url : url;
            }
            if (!problems.isEmpty()) {
                throw new IOException(
                        ("%s has access rules that Aplomb cannot interpret\n%s\n"
                                        + "rewrite them, or %sadd 'htaccess: false' and protect the private paths with 'deny'")
                                .formatted(
                                        application.name(),
                                        String.join(
                                                "\n",
                                                problems.stream().limit(MAX_PROBLEMS).toList()),
                                        url.equals("/")
                                                ? ""
                                                : "add 'deny: [%s]', or ".formatted(url)));
            }
        }
    }

    /** Returns the warnings about files that ask for a login. */
    static List<String> warnings(Source source, Platform site) throws IOException {
        List<String> warnings = new ArrayList<>();
        for (Application application : site.applications()) {
            served(source, application).stream()
                    .filter(file -> file.rules.asksForLogin())
                    .map(Served::name)
                    .map(
                            "%s asks for a login, which Aplomb does not offer, so its clients get the status 403; to admit some addresses, use 'Require ip'"
                                    ::formatted)
                    .forEach(warnings::add);
        }
        return warnings;
    }

    /** The expressions need PCRE2. If this computer lacks it, the node reads the files. */
    private static List<Served> served(Source source, Application application) throws IOException {
        Map<String, String> directories = new TreeMap<>();
        application
                .deployment()
                .staticFiles()
                .ifPresent(it -> directories.putAll(it.directories()));
        if (application.program() instanceof Program.Php php) {
            directories.putAll(php.staticDirectories());
            directories.put("", php.root());
        }
        List<Served> served = new ArrayList<>();
        if (directories.isEmpty()
                || !application.routing().policy().htaccess()
                || !Regexes.hasPcre()
                || !(application.program() instanceof Program.WithCommands program)
                || program.files().isEmpty()) {
            return served;
        }
        FileList files = source.files(program.files().get());
        for (Map.Entry<String, String> file :
                files.texts(Htaccess.NAME, Htaccess.MAX_BYTES).entrySet()) {
            for (Map.Entry<String, String> directory : directories.entrySet()) {
                String written = directory.getValue().replaceFirst("^\\$\\{RELEASE}/?", "");
                String top = Path.of(files.tree().name()).resolve(written).normalize() + "/";
                if (!file.getKey().startsWith(top)) {
                    continue;
                }
                String below =
                        file.getKey().substring(top.length() - 1).replaceFirst("/[^/]*$", "");
                String url = (directory.getKey() + below).replaceFirst("^$", "/");
                if (!application.routing().policy().denies(url)) {
                    served.add(new Served(file.getKey(), url, Htaccess.parse(file.getValue())));
                    break;
                }
            }
        }
        return served;
    }
}
