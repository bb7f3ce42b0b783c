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

/** What the {@link Porter} runs: {@code USER LOOPS OPTION... ERRAND}. No command for people. */
final class PorterMain {

    private PorterMain() {}

    /** Starts the porter of a proxy that is about to be that user. */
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
