package io.aplomb.platform.compile;

import io.aplomb.api.platform.WritablePaths;
import io.aplomb.base.ShellTokenizer;
import java.util.List;
import java.util.Optional;

/**
 * The build of an application's files. It runs in a second copy, which belongs to the application's
 * account until the build ends. It is already at its final path, because tools such as venv record
 * that. Immutable.
 *
 * @param result that copy
 */
public record Build(List<String> machines, Artifact result, Task task) {
    /**
     * The name of the file beside the copy that marks it as complete. It is empty unless the copy
     * has been made read-only.
     */
    public static final String MARKER = ".built";

    /**
     * The end of the name of the directory in which an application's dependencies are installed.
     * Alone, it is the name of their spare copy, beside that directory or beside a build's.
     */
    public static final String DEPENDENCIES = ".dependencies";

    /** Returns whether it installs the dependencies, of which the other build takes a copy. */
    public boolean isOfDependencies() {
        return result.name().endsWith(DEPENDENCIES);
    }

    /**
     * The name of the directory beside the copy that gets the release's files for the shared
     * directories. In the copy, a web server might publish them.
     */
    public static final String BROUGHT = ".brought";

    /** The name of the task of every build. */
    public static final String TASK = "build";

    /** The parameter of the task that names a web archive, which is unpacked before it starts. */
    public static final String ARCHIVE = "archive";

    /** The parameter of the task that is set if it runs no command of the platform file. */
    public static final String IMPLIED = "implied";

    /** The parameter of the task that lists the paths which stay writable, separated by spaces. */
    static final String SCRATCH = "scratch";

    /** The parameter of the task that names the directory from which it takes its dependencies. */
    static final String INSTALLED = "dependencies";

    /** Returns that directory, if the build has dependencies. */
    public Optional<String> dependencies() {
        return Optional.ofNullable(task.parameters().get(INSTALLED));
    }

    /** Returns the paths of the result that stay writable; all of an image. */
    public List<String> scratch() {
        return ShellTokenizer.of(task.parameters().getOrDefault(SCRATCH, WritablePaths.ALL));
    }

    /** Returns the {@linkplain Requirement#anyOf sign} of a machine that has the result. */
    public String sign() {
        return Artifact.RELEASES + "/" + result.digest() + "/" + MARKER;
    }
}
