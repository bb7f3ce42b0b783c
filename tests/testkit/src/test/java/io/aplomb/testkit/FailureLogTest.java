package io.aplomb.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.fail;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.concurrent.CyclicBarrier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** The nested classes are the input of the tests. Surefire does not run them by itself. */
@Isolated
class FailureLogTest {
    private static final String PARALLEL = "junit.jupiter.execution.parallel.";
    private static final CyclicBarrier BOTH = new CyclicBarrier(2);

    @Test
    void failure_printsTheOutputOfItsClassAndThreads_butNotThatOfAConcurrentClass() {
        assertThat(outputOf(Failing.class, Passing.class).lines())
                .containsExactly(
                        "The last output of %s before the failure of fails():"
                                .formatted(Failing.class.getName()),
                        "    from the test",
                        "    from its thread");
    }

    @Test
    void failure_afterMuchOutput_printsTheLastLines() {
        assertThat(outputOf(Verbose.class).lines())
                .hasSize(1 + FailureLog.MAX_LINES)
                .endsWith("    line 1000");
    }

    private static String outputOf(Class<?>... classes) {
        var request =
                LauncherDiscoveryRequestBuilder.request()
                        .selectors(Stream.of(classes).map(DiscoverySelectors::selectClass).toList())
                        .enableImplicitConfigurationParameters(false)
                        .configurationParameter(PARALLEL + "enabled", "true")
                        .configurationParameter(PARALLEL + "mode.classes.default", "concurrent")
                        .configurationParameter(PARALLEL + "config.strategy", "fixed")
                        .configurationParameter(PARALLEL + "config.fixed.parallelism", "3")
                        .build();
        LauncherConfig config =
                LauncherConfig.builder()
                        .enableTestExecutionListenerAutoRegistration(false)
                        .enableLauncherSessionListenerAutoRegistration(false)
                        .build();
        var output = new ByteArrayOutputStream();
        PrintStream original = System.out;
        System.setOut(new PrintStream(output, true, UTF_8));
        try {
            LauncherFactory.create(config).execute(request, new FailureLog(true));
        } finally {
            System.setOut(original);
        }
        return output.toString(UTF_8);
    }

    static class Failing {
        @Test
        void fails() throws Exception {
            BOTH.await();
            System.out.println("from the test");
            Thread.ofPlatform().start(() -> System.err.println("from its thread")).join();
            BOTH.await();
            fail();
        }
    }

    static class Passing {
        @Test
        void passes() throws Exception {
            BOTH.await();
            System.out.println("from another class");
            BOTH.await();
        }
    }

    static class Verbose {
        @Test
        void fails() {
            for (int i = 1; i <= 1000; i++) {
                System.out.println("line " + i);
            }
            fail();
        }
    }
}
