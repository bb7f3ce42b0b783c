package io.aplomb.balancer.service;

import io.aplomb.balancer.service.cli.ProxyProgram.Setup;
import io.aplomb.balancer.service.cli.SetupWords;
import io.aplomb.balancer.service.privsep.Porter;
import io.aplomb.balancer.service.privsep.PorterRun;
import io.aplomb.linux.Custody;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.ArrayList;
import java.util.List;

/** Entry point of the worker that the privileged process runs for each request of a {@link Porter}. Internal; its arguments are {@code USER LOOPS OPTION... REQUEST}. */
final class PorterMain {

    private PorterMain() {}

    /** Starts the privileged process for a proxy that is about to switch to the given user. */
    static Porter start(int user, int loops, Setup setup) throws IOException {
        List<String> words = new ArrayList<>();
        words.add(Integer.toString(user));
        words.add(Integer.toString(loops));
        words.addAll(SetupWords.of(setup));
        return Porter.start(user, PorterMain.class, words);
    }

    static void main(String[] words) {
        int last = words.length - 1;
        try {
            Setup setup = SetupWords.read(List.of(words).subList(2, last), System.getenv());
            new PorterRun(
                            new Custody(Integer.parseInt(words[0])),
                            Integer.parseInt(words[1]),
                            setup.files(),
                            () -> HaproxyProgram.configuration(setup))
                    .run(words[last]);
            System.exit(0);
        } catch (IOException refused) {
            System.err.println(
                    refused instanceof FileSystemException ? refused : refused.getMessage());
            System.exit(1);
        }
    }
}
