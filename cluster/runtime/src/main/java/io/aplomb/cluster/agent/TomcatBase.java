package io.aplomb.cluster.agent;

import io.aplomb.linux.UserDatabase;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The directories of one Tomcat instance (CATALINA_BASE). They are initialized once from the
 * configuration in CATALINA_HOME. After that the operator may change them; only the context
 * descriptor of the resource's application is rewritten.
 */
final class TomcatBase {

    private static final List<String> DIRECTORIES =
            List.of("conf", "logs", "temp", "webapps", "work");

    private TomcatBase() {}

    /**
     * Creates the missing directories and files.
     *
     * @param user the user that needs write access, or empty for the daemon's user
     */
    static void prepare(TomcatParameters wanted, String user) throws IOException {
        Path base = wanted.base();
        boolean isNew = !Files.exists(base.resolve("conf/server.xml"));
        for (String directory : DIRECTORIES) {
            Path _ = Files.createDirectories(base.resolve(directory));
        }
        if (isNew) {
            copyConfiguration(wanted.home(), base);
        }
        if (wanted.war().isPresent()) {
            writeContextDescriptor(wanted, wanted.war().get());
        }
        if (isNew && !user.isEmpty()) {
            changeOwner(base, UserDatabase.user(user));
        }
    }

    private static void copyConfiguration(Path home, Path base) throws IOException {
        try (Stream<Path> files = Files.list(home.resolve("conf"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = base.resolve("conf").resolve(file.getFileName());
                if (!file.endsWith("server.xml")) {
                    copyIfAbsent(file, copy);
                }
            }
        }
        // Copied last, because its presence marks the base as complete.
        try (InputStream server = TomcatBase.class.getResourceAsStream("tomcat-server.xml")) {
            if (server == null) {
                throw new IllegalStateException("tomcat-server.xml is missing");
            }
            long _ = Files.copy(server, base.resolve("conf/server.xml"));
        }
    }

    private static void copyIfAbsent(Path file, Path copy) throws IOException {
        try {
            Path _ = Files.copy(file, copy);
        } catch (FileAlreadyExistsException exists) {
            // The operator has prepared the base, except for server.xml.
        }
    }

    /** Writes the application's context descriptor, whose file name encodes the context path. */
    private static void writeContextDescriptor(TomcatParameters wanted, Path war)
            throws IOException {
        String name = wanted.context().isEmpty() ? "ROOT" : wanted.context().replace('/', '#');
        Path directory = wanted.base().resolve("conf/Catalina/localhost");
        Path _ = Files.createDirectories(directory);
        String text = "<Context docBase=\"" + escape(war.toString()) + "\"/>\n";
        Path file = directory.resolve(name + ".xml");
        if (!Files.exists(file) || !Files.readString(file).equals(text)) {
            Path _ = Files.writeString(file, text);
        }
    }

    private static String escape(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace("\"", "&quot;");
    }

    private static void changeOwner(Path base, Optional<UserDatabase.User> owner)
            throws IOException {
        if (owner.isEmpty()) {
            return;
        }
        try (Stream<Path> files = Files.walk(base)) {
            for (Path file : files.toList()) {
                Path _ = Files.setAttribute(file, "unix:uid", owner.get().id());
                Path _ = Files.setAttribute(file, "unix:gid", owner.get().group());
            }
        }
    }
}
