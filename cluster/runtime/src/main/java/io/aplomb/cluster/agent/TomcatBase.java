package io.aplomb.cluster.agent;

import io.aplomb.linux.Accounts;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The directories of one instance of Tomcat. They are made from the home's configuration once; from
 * then on they are their owner's to change, but for the descriptor of the resource's application.
 */
final class TomcatBase {

    private static final List<String> FOLDERS = List.of("conf", "logs", "temp", "webapps", "work");

    private TomcatBase() {}

    /**
     * Makes what is missing.
     *
     * @param user who has to be able to write there; empty for this program's own
     */
    static void prepare(TomcatParameters wanted, String user) throws IOException {
        Path base = wanted.base();
        boolean isNew = !Files.exists(base.resolve("conf/server.xml"));
        for (String folder : FOLDERS) {
            Path _ = Files.createDirectories(base.resolve(folder));
        }
        if (isNew) {
            copyConfiguration(wanted.home(), base);
        }
        if (wanted.war().isPresent()) {
            describe(wanted, wanted.war().get());
        }
        if (isNew && !user.isEmpty()) {
            give(base, Accounts.user(user));
        }
    }

    private static void copyConfiguration(Path home, Path base) throws IOException {
        try (Stream<Path> files = Files.list(home.resolve("conf"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = base.resolve("conf").resolve(file.getFileName());
                if (!file.endsWith("server.xml")) {
                    copyOnce(file, copy);
                }
            }
        }
        // Last of all: where it is, all is.
        try (InputStream server = TomcatBase.class.getResourceAsStream("tomcat-server.xml")) {
            if (server == null) {
                throw new IllegalStateException("tomcat-server.xml is missing");
            }
            long _ = Files.copy(server, base.resolve("conf/server.xml"));
        }
    }

    private static void copyOnce(Path file, Path copy) throws IOException {
        try {
            Path _ = Files.copy(file, copy);
        } catch (FileAlreadyExistsException kept) {
            // Somebody has prepared the base, all but its server.xml.
        }
    }

    /** The application's context descriptor, whose name is its path. */
    private static void describe(TomcatParameters wanted, Path war) throws IOException {
        String name = wanted.context().isEmpty() ? "ROOT" : wanted.context().replace('/', '#');
        Path folder = wanted.base().resolve("conf/Catalina/localhost");
        Path _ = Files.createDirectories(folder);
        String text = "<Context docBase=\"" + escape(war.toString()) + "\"/>\n";
        Path file = folder.resolve(name + ".xml");
        if (!Files.exists(file) || !Files.readString(file).equals(text)) {
            Path _ = Files.writeString(file, text);
        }
    }

    private static String escape(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace("\"", "&quot;");
    }

    private static void give(Path base, Optional<Accounts.User> owner) throws IOException {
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
