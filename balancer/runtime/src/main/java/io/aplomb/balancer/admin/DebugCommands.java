package io.aplomb.balancer.admin;

import io.aplomb.balancer.model.RefusedChangeException;
import io.aplomb.balancer.transport.Loop;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * {@code show tasks}, and those {@code debug dev} commands that a process survives. They may block.
 */
record DebugCommands(Diagnosis diagnosis) {
    /** Long enough to try out what watches the process; a slip of the finger ends by itself. */
    private static final long MAX_MS = 60_000;

    /** An answer is held in memory whole. */
    private static final long MAX_BYTES = 16 << 20;

    /**
     * What other threads have handed to each loop and it has not got to; asks no loop, so a stuck
     * one shows.
     */
    String tasks() {
        List<Integer> waiting = diagnosis.loops().get().stream().map(Loop::readyTasks).toList();
        int total = waiting.stream().mapToInt(Integer::intValue).sum();
        StringBuilder out =
                new StringBuilder(
                        "Running tasks: %d (%d threads)\n".formatted(total, waiting.size()));
        out.append("  function                     places     %    lat_tot   lat_avg\n");
        for (int i = 0; i < waiting.size(); i++) {
            if (waiting.get(i) > 0) {
                out.append(
                        "  loop-%-22d%8d%6d%11s%10s\n"
                                .formatted(
                                        i + 1,
                                        waiting.get(i),
                                        100L * waiting.get(i) / total,
                                        "-",
                                        "-"));
            }
        }
        return out.toString();
    }

    String log(List<String> words) {
        diagnosis.log().accept(String.join(" ", words));
        return "";
    }

    /** Holds up this conversation alone. */
    static String delay(List<String> rest) throws RefusedChangeException {
        try {
            Thread.sleep(amount(rest, MAX_MS));
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
        return "";
    }

    /** Keeps the last event loop busy, and with it its clients waiting. */
    String loop(List<String> rest) throws RefusedChangeException {
        long endNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(amount(rest, MAX_MS));
        diagnosis
                .loops()
                .get()
                .getLast()
                .run(
                        () -> {
                            while (System.nanoTime() - endNs < 0) {
                                Thread.onSpinWait();
                            }
                        });
        return "";
    }

    static String write(List<String> rest) throws RefusedChangeException {
        return ".".repeat((int) amount(rest, MAX_BYTES));
    }

    private static long amount(List<String> rest, long most) throws RefusedChangeException {
        Long number = Numbers.natural(rest.isEmpty() ? "0" : rest.getFirst());
        if (number == null || number > most) {
            throw new RefusedChangeException("Expects a number from 0 to %d.\n".formatted(most));
        }
        return number;
    }
}
