package io.aplomb.balancer.service;

import io.aplomb.balancer.service.cli.ProxyProgram.Setup;
import io.aplomb.balancer.service.cli.SetupArguments;
import io.aplomb.balancer.service.privsep.PrivilegedClient;
import io.aplomb.balancer.service.privsep.PrivilegedRequestHandler;
import io.aplomb.linux.PathTrustCheck;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.ArrayList;
import java.util.List;

/**
 * Entry point of the worker that the privileged process runs for each request of a {@link
 * PrivilegedClient}. Internal; its arguments are {@code USER LOOPS OPTION... REQUEST}.
 */
final class PrivilegedMain {

    private PrivilegedMain() {}

    /** Starts the privileged process for a proxy that is about to switch to the given user. */
    static PrivilegedClient start(int user, int loops, Setup setup) throws IOException {
        List<String> arguments = new ArrayList<>();
        arguments.add(Integer.toString(user));
        arguments.add(Integer.toString(loops));
        arguments.addAll(SetupArguments.of(setup));
        return PrivilegedClient.start(user, PrivilegedMain.class, arguments);
    }

    static void main(String[] arguments) {
        int last = arguments.length - 1;
        try {
            Setup setup = SetupArguments.read(List.of(arguments).subList(2, last), System.getenv());
            new PrivilegedRequestHandler(
                            new PathTrustCheck(Integer.parseInt(arguments[0])),
                            Integer.parseInt(arguments[1]),
                            setup.files(),
                            () -> HaproxyProgram.configuration(setup))
                    .run(arguments[last]);
            System.exit(0);
        } catch (IOException refused) {
            System.err.println(
                    refused instanceof FileSystemException ? refused : refused.getMessage());
            System.exit(1);
        }
    }
}
