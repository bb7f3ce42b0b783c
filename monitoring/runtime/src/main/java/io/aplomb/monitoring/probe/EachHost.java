package io.aplomb.monitoring.probe;

import io.aplomb.monitoring.probe.Probe.Answer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Runs a check on all hosts in parallel and formats the output like Mon's monitors: the failing hosts on the first line, followed by the details for each host. */
final class EachHost {

    private EachHost() {}

    /** Check of one host. */
    @FunctionalInterface
    interface Question {
        /** Checks the host. @return details about the healthy host @throws IOException if the check fails; the message gives the reason */
        String ask(String host) throws IOException, InterruptedException;
    }

    /** Thrown if a host responds, but not as expected. */
    static final class WrongAnswerException extends IOException {
        private static final long serialVersionUID = 1;

        WrongAnswerException(String message) {
            super(message);
        }
    }

    static Answer ask(List<String> hosts, Question question) throws InterruptedException {
        Map<String, Future<String>> asked = new TreeMap<>();
        List<String> bad = new ArrayList<>();
        StringBuilder detail = new StringBuilder();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (String host : hosts) {
                asked.put(host, threads.submit(() -> question.ask(host)));
            }
            for (Map.Entry<String, Future<String>> each : asked.entrySet()) {
                String said;
                try {
                    said = each.getValue().get();
                } catch (ExecutionException failure) {
                    bad.add(each.getKey());
                    said = reason(Objects.requireNonNullElse(failure.getCause(), failure));
                } catch (InterruptedException ended) {
                    threads.shutdownNow();
                    throw ended;
                }
                detail.append(each.getKey()).append(": ").append(said).append('\n');
            }
        }
        String output = String.join(" ", bad) + "\n\n" + detail;
        return bad.isEmpty() ? Answer.good(output) : Answer.bad(output);
    }

    private static String reason(Throwable failure) {
        String message = failure.getMessage();
        return switch (failure) {
            case java.net.UnknownHostException _ -> "unknown host";
            case java.net.SocketTimeoutException _ -> "timed out";
            default ->
                    message == null || message.isBlank()
                            ? failure.getClass().getSimpleName()
                            : message.strip();
        };
    }
}
