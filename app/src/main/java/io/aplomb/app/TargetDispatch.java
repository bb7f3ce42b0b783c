package io.aplomb.app;

import io.aplomb.lab.cli.LabPlatforms;
import io.aplomb.platform.cli.Invocation;
import io.aplomb.platform.cli.SshTarget;
import io.aplomb.platform.cli.Target;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;

/**
 * The step before the parser, which sends a command that acts on a platform to its {@link Target}.
 *
 * @param parser runs a command line in this process
 */
record TargetDispatch(
        Map<String, String> environment,
        ToIntFunction<List<String>> parser,
        PrintStream out,
        PrintStream err) {
    /** Runs a command that {@link Invocation#supports(List)}, and returns its exit code. */
    int run(List<String> line) {
        try {
            return run(Invocation.of(line));
        } catch (IOException failed) {
            err.println("Error: " + failed.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return 1;
    }

    private int run(Invocation invocation) throws IOException, InterruptedException {
        return switch (Target.of(invocation, environment, Path.of(""))) {
            case HERE -> parser.applyAsInt(invocation.localArguments());
            case SSH -> new SshTarget(environment, out, err).run(invocation);
            case LAB -> new LabPlatforms(environment, out, err).run(invocation);
            case TEMPORARY_LAB ->
                    new LabPlatforms(environment, out, err).runOnBackups(invocation, this::run);
        };
    }
}
