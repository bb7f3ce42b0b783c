package io.aplomb.vip.virtualserver;

import io.aplomb.vip.model.Checker;
import io.aplomb.vip.node.ScriptRunner;
import io.aplomb.vip.node.ScriptRunner.Outcome;
import java.util.OptionalInt;

/**
 * {@code MISC_CHECK}: succeeds if a program exits with 0. With {@code misc_dynamic}, every status
 * except 1 succeeds and may set the weight.
 */
record MiscCheck(Checker.Misc config, ScriptRunner runner) implements RealServerCheck {

    private static final int FAILURE = 1;

    @Override
    public Result run() throws InterruptedException {
        Outcome outcome = runner.run(config.script(), config.timeoutNs());
        return switch (outcome) {
            case Outcome.Exited(int status) ->
                    new Result(
                            status == 0 || (config.dynamic() && status > FAILURE),
                            outcome.text(),
                            OptionalInt.of(status));
            case Outcome.TimedOut _, Outcome.NotStarted _ -> Result.failed(outcome.text());
        };
    }
}
