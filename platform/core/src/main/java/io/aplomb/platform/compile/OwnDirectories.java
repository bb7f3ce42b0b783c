package io.aplomb.platform.compile;

import io.aplomb.api.platform.WritablePaths;
import io.aplomb.base.ShellQuoting;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The directories in which an application writes, and the commands that fill the shared ones. All
 * run under the application's account. Immutable.
 *
 * @param release the directory of the release that is to run
 * @param files the application's directory in the shared files; empty if the platform has none
 * @param hasUsers whether the files belong to the users of an image, and not to the account
 */
public record OwnDirectories(
        String application,
        String account,
        String release,
        String files,
        WritablePaths paths,
        boolean hasUsers) {
    /** The file in an earlier release that lists the written files which only that release has. */
    public static final String LEFT = ".aplomb-left";

    /** Maps the account and its subordinate IDs as Podman does. */
    private static final List<String> AS_ROOT_OF_A_CONTAINER =
            List.of("/usr/bin/unshare", "--map-auto", "--map-root-user");

    private static final String WRITTEN_FILES = "written-files.sh";

    /**
     * Returns the command that prints the files that have been written into a built release, and
     * not {@linkplain #save saved} yet. A zero byte follows each name.
     */
    public static List<String> listing(String release, List<String> shared) {
        return ShellScripts.command(WRITTEN_FILES, List.of("list", release, joined(shared)));
    }

    /** Returns the shell command with which a build ends. */
    public static String linking(String files, WritablePaths paths) {
        String target = paths.shared().isEmpty() ? "" : files;
        return ShellQuoting.line(
                ShellScripts.command(
                        "link-shared.sh",
                        List.of(target, joined(paths.shared()), joined(paths.scratch()))));
    }

    /** Returns the task that creates the shared directories, with the files of the release. */
    public Task fill() {
        List<String> command = new ArrayList<>(hasUsers ? AS_ROOT_OF_A_CONTAINER : List.of());
        command.addAll(
                ShellScripts.command(
                        "fill-shared.sh", List.of(application, files, joined(paths.shared()))));
        if (hasUsers) {
            command.add("owners");
        }
        return task(release, command);
    }

    /** Returns the task that copies what was written into earlier releases to the shared files. */
    public Task save(List<String> releases) {
        Stream<String> arguments =
                Stream.of("save", files, joined(paths.shared()), joined(paths.scratch()));
        return task(
                "/",
                ShellScripts.command(
                        WRITTEN_FILES, Stream.concat(arguments, releases.stream()).toList()));
    }

    /** Returns the task that lets running containers create files again after {@link #save}. */
    public Task reopen(List<String> releases) {
        return task(
                "/",
                ShellScripts.command(
                        WRITTEN_FILES,
                        Stream.concat(Stream.of("reopen"), releases.stream()).toList()));
    }

    /**
     * Returns the task that makes the top of a home directory read-only, like that of a new one.
     */
    public static Task closeHome(String application, String account) {
        return task(
                application,
                account,
                WritablePaths.HOMES + "/" + account,
                ShellScripts.command("close-home.sh", WritablePaths.HOME_SCRATCH));
    }

    /** The grammar allows no spaces in these paths. */
    static String joined(List<String> paths) {
        return String.join(" ", paths);
    }

    private Task task(String directory, List<String> command) {
        return task(application, account, directory, command);
    }

    private static Task task(
            String application, String account, String directory, List<String> command) {
        String name = "shared";
        return new Task(
                application,
                name,
                Map.of(
                        "user",
                        account,
                        "directory",
                        directory,
                        "log",
                        LogFiles.of(application, name),
                        "command",
                        "exec " + ShellQuoting.line(command) + ";"));
    }
}
