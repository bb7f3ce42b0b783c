package io.aplomb.platform.file;

import io.aplomb.api.platform.WritablePaths;
import io.aplomb.base.yaml.YamlReader;
import java.util.List;
import java.util.stream.Stream;

/** The reader of an application's keys {@code shared} and {@code scratch}. Not thread-safe. */
record WritableReader(YamlReader yaml, Value application) {
    private static final String SHARED = "shared";
    private static final String SCRATCH = "scratch";

    WritablePaths read() {
        List<String> shared = paths(SHARED);
        for (String key : List.of(SHARED, SCRATCH)) {
            for (Value item : application.items(key)) {
                checkForm(key, item);
                String path = normalized(item.text());
                shared.stream()
                        .filter(directory -> key.equals(SCRATCH) || !directory.equals(path))
                        .filter(directory -> WritablePaths.contains(directory, path))
                        .findFirst()
                        .ifPresent(directory ->
                                yaml.error(
                                        item.at(),
                                        "%s is already kept with the shared directory %s"
                                                .formatted(item.text(), directory),
                                        "remove it, or share only other directories in "
                                                + directory));
            }
        }
        if (!shared.isEmpty() && application.pairs("static").containsValue("${FILES}")) {
            yaml.error(
                    application.at("static"),
                    "serving all of ${FILES} would publish the directories of 'shared'",
                    "serve a directory in it, or one of 'shared'");
        }
        application.get("tomcat").ifPresent(tomcat -> checkPublic(tomcat, shared));
        application.text("php").ifPresent(root -> checkDocumentRoot(normalized(root)));
        return new WritablePaths(shared, paths(SCRATCH));
    }

    /** A site that gets a directory's place in a variable does not expect it among its pages. */
    private void checkDocumentRoot(String root) {
        for (Value item : application.items(SHARED)) {
            String path = normalized(item.text());
            if (!WritablePaths.contains(root, path)
                    || application.pairs("environment").values().stream()
                            .noneMatch(value -> leadsTo(value, path))) {
                continue;
            }
            String below =
                    root.equals(WritablePaths.ALL) ? "/" + path : path.substring(root.length());
            String url = application.text("path").orElse("").replaceFirst("/$", "") + below;
            if (!below.contains("/.")
                    && Stream.concat(
                                    application.texts("deny").stream(),
                                    application.pairs("static").keySet().stream())
                            .noneMatch(prefix ->
                                    WritablePaths.contains(
                                            prefix.replaceFirst("/?\\*?$", ""), url))) {
                yaml.error(
                        item.at(),
                        "%s is in the document root, whose files are public".formatted(path),
                        "to keep them private, add %1$s to 'deny'; to publish them, add 'static: {%1$s: %2$s}'"
                                .formatted(url, path));
            }
        }
    }

    private static boolean leadsTo(String value, String directory) {
        return value.matches("\\$\\{FILES}/?")
                || (value + "/").contains("${FILES}/" + directory + "/");
    }

    /** Tomcat serves every directory, also a linked one, except WEB-INF and META-INF. */
    private void checkPublic(Value tomcat, List<String> shared) {
        List<String> published =
                tomcat.texts("public").stream().map(WritableReader::normalized).toList();
        for (Value item : application.items(SHARED)) {
            String path = normalized(item.text());
            if (!path.matches("(WEB|META)-INF(/.*)?") && !published.contains(path)) {
                yaml.error(
                        item.at(),
                        "Tomcat would send the files in %s to any client".formatted(path),
                        "to keep them private, write WEB-INF/%1$s, which is ${FILES}/WEB-INF/%1$s; or add 'public: [%1$s]' to 'tomcat'"
                                .formatted(path));
            }
        }
        for (Value item : tomcat.items("public")) {
            if (!shared.contains(normalized(item.text()))) {
                yaml.error(
                        item.at(),
                        "'shared' lacks " + item.text(),
                        "add it there, or remove it here");
            }
        }
    }

    private void checkForm(String key, Value item) {
        boolean absolute = item.text().startsWith("/");
        if (Stream.of("files", "image", "tomcat").noneMatch(application::has)) {
            yaml.error(
                    item.at(),
                    "'%s' needs 'files', 'image' or 'tomcat'".formatted(key),
                    "add 'files' with the application's directory");
        } else if (application.has("image") && !absolute) {
            yaml.error(
                    item.at(),
                    "a directory of a container needs its absolute path",
                    "write a path such as /app/uploads");
        } else if (!application.has("image") && absolute) {
            yaml.error(
                    item.at(),
                    "'%s' names directories in the application's files".formatted(key),
                    "write a relative path, such as public/uploads");
        } else if (key.equals(SHARED) && normalized(item.text()).equals(WritablePaths.ALL)) {
            yaml.error(
                    item.at(),
                    "the whole release cannot be shared, because the next one replaces it",
                    "name the directories in which the application writes");
        }
    }

    private List<String> paths(String key) {
        return application.texts(key).stream()
                .map(WritableReader::normalized)
                .distinct()
                .sorted()
                .toList();
    }

    private static String normalized(String text) {
        String path = text.replaceAll("^\\.?/|/$", "");
        return path.isEmpty() ? WritablePaths.ALL : path;
    }
}
