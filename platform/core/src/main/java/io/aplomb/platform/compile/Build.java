package io.aplomb.platform.compile;

import java.util.List;

/**
 * The build of an application's files. It runs in a second copy, which belongs to the application's
 * account and is already at its final path, because tools such as venv record that. Immutable.
 *
 * @param result that copy
 */
public record Build(List<String> machines, Artifact result, Task task) {
    /** The name of the file beside the copy that marks it as complete. */
    public static final String MARKER = ".built";

    /**
     * The end of the name of the directory in which an application's dependencies are installed.
     */
    static final String DEPENDENCIES = ".dependencies";

    /** Returns whether it installs the dependencies, of which the other build takes a copy. */
    public boolean isOfDependencies() {
        return result.name().endsWith(DEPENDENCIES);
    }

    /** Returns the {@linkplain Requirement#anyOf sign} of a machine that has the result. */
    public String sign() {
        return Artifact.RELEASES + "/" + result.digest() + "/" + MARKER;
    }
}
