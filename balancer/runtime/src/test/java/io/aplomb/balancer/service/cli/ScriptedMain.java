package io.aplomb.balancer.service.cli;

import io.aplomb.host.process.ProcessSignals;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Runs the proxy command line with a scripted engine in a separate process. */
public final class ScriptedMain {
    private ScriptedMain() {}

    /**
     * Runs {@code aplomb proxy}.
     *
     * @param arguments the engine's behaviour ({@code serve}, {@code daemon} or {@code fail}), then
     *     the proxy's arguments
     */
    public static void main(String[] arguments) {
        ScriptedProgram program = new ScriptedProgram();
        switch (arguments[0]) {
            case "serve" -> {}
            case "daemon" -> program.daemon(Path.of("configured.pid").toAbsolutePath());
            case "fail" -> program.failingToStart("cannot bind socket");
            default -> throw new IllegalArgumentException(arguments[0]);
        }
        int code =
                new ProxyRun(
                                Optional.of(program),
                                System.getenv(),
                                ProcessSignals::install,
                                System.out,
                                System.err,
                                "1.2.3")
                        .run(List.of(arguments).subList(1, arguments.length));
        System.exit(code);
    }
}
