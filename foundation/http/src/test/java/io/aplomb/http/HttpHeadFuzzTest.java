package io.aplomb.http;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.aplomb.testkit.FuzzInputs;
import java.io.IOException;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/**
 * Fuzz target for the message parsers. Every build replays the committed inputs; to search for new
 * ones, set the environment variable {@code JAZZER_FUZZ=1} and run this class alone.
 *
 * <p>The first input byte selects the message kind and mode, the second the split offset, and the
 * rest is the message.
 */
class HttpHeadFuzzTest {
    private static final int RELAXED = 1;
    private static final int RESPONSE = 2;

    @Test
    void head_committedInputs_keepTheInvariants() throws IOException {
        FuzzInputs.replay(getClass(), "head", this::head);
    }

    @FuzzTest(maxDuration = "60s")
    void head(byte[] input) {
        if (input.length < 2) {
            return;
        }
        Compliance mode = (input[0] & RELAXED) != 0 ? Compliance.RELAXED : Compliance.STRICT;
        byte[] message = Arrays.copyOfRange(input, 2, input.length);
        int cut = Math.min(input[1] & 0xff, message.length);
        new HeadInvariants((input[0] & RESPONSE) == 0, mode).check(message, cut);
    }
}
