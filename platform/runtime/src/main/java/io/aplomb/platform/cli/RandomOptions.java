package io.aplomb.platform.cli;

import io.aplomb.base.command.Arguments;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The options of {@code drill --random}: the seed, and the numbers of the first and last round. */
record RandomOptions(long seed, int first, int last) {
    private static final Pattern ROUNDS = Pattern.compile("(?:([1-9]\\d{0,4})-)?([1-9]\\d{0,4})");
    private static final int NEW_SEEDS = 1_000_000;

    /** Returns the options, or empty for a drill that is not random. */
    static Optional<RandomOptions> of(Arguments command) throws IOException {
        if (!command.has(PlatformSpec.RANDOM)) {
            if (command.has(PlatformSpec.SEED) || command.has(PlatformSpec.ROUNDS)) {
                throw new IOException("--seed and --rounds need --random");
            }
            return Optional.empty();
        }
        if (command.has(PlatformSpec.ONLY) || command.has(PlatformSpec.SKIP)) {
            throw new IOException("--random chooses its own faults; leave out --only and --skip");
        }
        String seed =
                command.value(
                        PlatformSpec.SEED,
                        Integer.toString(ThreadLocalRandom.current().nextInt(NEW_SEEDS)));
        if (!seed.matches("\\d{1,12}")) {
            throw new IOException("'%s' is not a seed; write up to 12 digits".formatted(seed));
        }
        String text = command.value(PlatformSpec.ROUNDS, "10");
        Matcher rounds = ROUNDS.matcher(text);
        int first =
                rounds.matches() && rounds.group(1) != null ? Integer.parseInt(rounds.group(1)) : 1;
        if (!rounds.matches() || first > Integer.parseInt(rounds.group(2))) {
            throw new IOException("'%s' names no rounds; write 20 or 5-8".formatted(text));
        }
        if (!command.has(PlatformSpec.LAB_DIRECTORY)) {
            throw new IOException(
                    "--random fails several machines at once, so it needs a lab\n  start one with aplomb lab up FILE --disks, and add: --lab");
        }
        return Optional.of(
                new RandomOptions(Long.parseLong(seed), first, Integer.parseInt(rounds.group(2))));
    }
}
