package io.aplomb.system.daemon;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.aplomb.api.route.Route;
import io.aplomb.balancer.service.DataPlane;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * A supervisor in a process that a test can kill. Its arguments are the kind, the runtime directory
 * and the files. It answers each command on its standard input with one line that starts with "= ".
 */
final class SupervisorMain {
    private SupervisorMain() {}

    static void main(String[] arguments) throws IOException {
        DataPlane plane =
                DataPlane.startOrAdopt(
                        new DataPlane.Settings(
                                DataPlane.Kind.valueOf(arguments[0]),
                                Stream.of(arguments).skip(2).map(Path::of).toList(),
                                Path.of(arguments[1]),
                                "nobody",
                                System.getenv()));
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            System.out.println("= " + run(plane, line.split(" ")).toString().replace('\n', ' '));
        }
    }

    private static Object run(DataPlane plane, String[] command) throws IOException {
        switch (command[0]) {
            case "pid" -> {
                return plane.processId().orElse(0);
            }
            case "reload" -> {
                return plane.reload();
            }
            case "check" -> {
                return plane.check(Path.of(command[1]), Files.readAllBytes(Path.of(command[2])));
            }
            case "status" -> {
                return plane.status();
            }
            case "route" ->
                    plane.routes(
                            List.of(
                                    new Route(
                                            "db",
                                            Route.Role.PROMOTED,
                                            command[1],
                                            Long.parseLong(command[2]))));
            case "detach" -> plane.detach();
            default -> plane.stop();
        }
        return "done";
    }
}
