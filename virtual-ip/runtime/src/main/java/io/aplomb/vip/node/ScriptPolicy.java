package io.aplomb.vip.node;

import io.aplomb.host.process.SystemPrograms;
import io.aplomb.linux.IdMap;
import io.aplomb.linux.Processes;
import io.aplomb.linux.UserDatabase;
import io.aplomb.vip.model.Script;
import io.aplomb.vip.model.ScriptUser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Policy that selects the user for a script and decides whether it may run, following keepalived
 * 2.2.7. A script is rejected if it or its user does not exist or, with {@code
 * enable_script_security}, if it would run as root while other users can modify it or a parent
 * directory. Thread-safe.
 *
 * @param defaultUser {@code script_user}; if null, {@code keepalived_script} if that user exists,
 *     otherwise this process's user
 * @param security {@code enable_script_security}
 */
record ScriptPolicy(@Nullable ScriptUser defaultUser, boolean security) {

    private static final String DEFAULT_USER = "keepalived_script";
    private static final int ROOT = 0;
    private static final int OTHERS_WRITE = 0002;
    private static final int GROUP_WRITES = 0020;
    private static final int STICKY = 01000;

    /** UID and GID under which a script runs. */
    record Identity(int user, int group) {
        static final Identity ROOT = new Identity(ScriptPolicy.ROOT, ScriptPolicy.ROOT);
    }

    /**
     * Returns the identity for a script, or empty for this process's user.
     *
     * @throws IOException if no valid user or group can be determined
     */
    Optional<Identity> identity(Script script) throws IOException {
        ScriptUser named = script.user() == null ? defaultUser : script.user();
        if (Processes.getuid() != ROOT) {
            return Optional.empty();
        }
        if (named == null && UserDatabase.user(DEFAULT_USER).isEmpty()) {
            if (security) {
                throw new IOException(
                        "no user is configured to run it: set script_user, or create the user "
                                + DEFAULT_USER);
            }
            return Optional.empty();
        }
        ScriptUser runAs = named == null ? new ScriptUser(DEFAULT_USER, null) : named;
        UserDatabase.User user =
                UserDatabase.user(runAs.user())
                        .orElseThrow(() -> new IOException("there is no user " + runAs.user()));
        String group = runAs.group();
        OptionalInt own = group == null ? OptionalInt.of(user.group()) : UserDatabase.group(group);
        return Optional.of(
                new Identity(
                        user.id(),
                        own.orElseThrow(() -> new IOException("there is no group " + group))));
    }

    /** Returns the reason why a script cannot run, or empty if it can. */
    Optional<String> rejectionReason(Script script) {
        try {
            if (program(script).isEmpty()) {
                return Optional.of(script.program() + " does not exist");
            }
            return rejectionReason(script, identity(script));
        } catch (IOException e) {
            return Optional.ofNullable(e.getMessage());
        }
    }

    /**
     * Returns the reason why a script must not run under an already resolved {@link #identity}, if
     * any.
     */
    Optional<String> rejectionReason(Script script, Optional<Identity> runAs) throws IOException {
        boolean asRoot = runAs.map(each -> each.user() == ROOT).orElse(isRoot());
        Optional<Path> program = program(script);
        return security && asRoot && program.isPresent()
                ? insecure(program.get())
                : Optional.empty();
    }

    private static boolean isRoot() {
        return Processes.getuid() == ROOT;
    }

    private static Optional<Path> program(Script script) {
        String name = script.program();
        Stream<Path> candidates =
                name.contains("/")
                        ? Stream.of(Path.of(name))
                        : Stream.of(SystemPrograms.SEARCH_PATH.split(":"))
                                .map(directory -> Path.of(directory, name));
        return candidates.filter(Files::isRegularFile).findFirst();
    }

    /** Checks every parent directory too, because a user who can rename one can replace it. */
    private static Optional<String> insecure(Path program) throws IOException {
        for (Path part = program.toRealPath(); part != null; part = part.getParent()) {
            if (othersMayChange(part)) {
                return Optional.of(
                        "it would run as root, and users other than root can modify " + part);
            }
        }
        return Optional.empty();
    }

    private static boolean othersMayChange(Path part) throws IOException {
        Map<String, Object> attributes =
                Files.readAttributes(part, "unix:uid,gid,mode", LinkOption.NOFOLLOW_LINKS);
        int mode = number(attributes, "mode");
        boolean sticky = Files.isDirectory(part) && (mode & STICKY) != 0;
        int owner = number(attributes, "uid");
        // In an unprivileged user namespace, root's files belong to an unmapped UID.
        return (owner != ROOT && IdMap.users().has(owner))
                || (number(attributes, "gid") != ROOT && (mode & GROUP_WRITES) != 0)
                || ((mode & OTHERS_WRITE) != 0 && !sticky);
    }

    private static int number(Map<String, Object> attributes, String name) {
        return attributes.get(name) instanceof Integer number ? number : 0;
    }
}
