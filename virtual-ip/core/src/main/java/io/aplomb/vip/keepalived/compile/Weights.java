package io.aplomb.vip.keepalived.compile;

import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.List;

/** Parser for the {@code weight N [reverse]} setting of tracked items. */
final class Weights {

    private Weights() {}

    /** Weight with its {@code reverse} flag. */
    record Weight(int value, boolean reverse) {}

    static Weight read(Line line, int max) throws InvalidLineException {
        int value = (int) line.integer("a weight", -max, max);
        if (!line.hasNext()) {
            return new Weight(value, false);
        }
        ConfigToken option = line.take("reverse");
        return switch (option.text()) {
            case "reverse" -> new Weight(value, true);
            case "noreverse", "no_reverse" -> new Weight(value, false);
            default -> throw line.unknown(option, "option", List.of("reverse", "noreverse"));
        };
    }
}
