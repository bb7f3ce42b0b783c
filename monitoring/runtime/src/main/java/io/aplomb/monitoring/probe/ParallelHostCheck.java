package io.aplomb.monitoring.probe;

import io.aplomb.linux.SystemError;
import io.aplomb.monitoring.probe.Probe.Result;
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

/**
 * Runs a check on all hosts in parallel and formats the output like Mon's monitors: the failing
 * hosts on the first line, followed by the details for each host.
 */
final class ParallelHostCheck {

    private ParallelHostCheck() {}

    /** Check of one host. */
    @FunctionalInterface
    interface HostCheck {
        /**
         * Checks the host.
         *
         * @return details about the healthy host
         * @throws IOException if the check fails; the message gives the reason
         */
        String check(String host) throws IOException, InterruptedException;
    }

    /** Thrown if a host responds, but not as expected. */
    static final class UnexpectedResponseException extends IOException {
        private static final long serialVersionUID = 1;

        UnexpectedResponseException(String message) {
            super(message);
        }
    }

    static Result check(List<String> hosts, HostCheck hostCheck) throws InterruptedException {
        Map<String, Future<String>> futures = new TreeMap<>();
        List<String> failing = new ArrayList<>();
        StringBuilder detail = new StringBuilder();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (String host : hosts) {
                futures.put(host, threads.submit(() -> hostCheck.check(host)));
            }
            for (Map.Entry<String, Future<String>> each : futures.entrySet()) {
                String message;
                try {
                    message = each.getValue().get();
                } catch (ExecutionException failure) {
                    failing.add(each.getKey());
                    message = reason(Objects.requireNonNullElse(failure.getCause(), failure));
                } catch (InterruptedException e) {
                    threads.shutdownNow();
                    throw e;
                }
                detail.append(each.getKey()).append(": ").append(message).append('\n');
            }
        }
        String output = String.join(" ", failing) + "\n\n" + detail;
        return failing.isEmpty() ? Result.success(output) : Result.failure(output);
    }

    static String reason(Throwable failure) {

        return switch (failure) {
            case java.net.UnknownHostException _ -> "unknown host";
            case java.net.SocketTimeoutException _ -> "timed out";
            default -> SystemError.reason(failure).strip();
        };
    }
}
