package io.aplomb.balancer.routing.stream;

import io.aplomb.balancer.model.NameLookup;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Event that a rule waits for before rule processing resumes. */
public sealed interface RulePause {

    /** A fixed delay. */
    record Time(long timeMs) implements RulePause {}

    /** More request data, for at most the given time. The same rule is then evaluated again. */
    record Input(long timeMs) implements RulePause {}

    /** Returns a pause until the next turn of the event loop. */
    static RulePause nextTurn() {
        return new Task(Executor::execute);
    }

    /**
     * The completion of an operation.
     *
     * @param starter gets the event loop, and the task to run on it later
     */
    record Task(BiConsumer<Executor, Runnable> starter) implements RulePause {}

    /** The response to a subrequest, whose stream is passed to the consumer. */
    record Subrequest(String uri, Consumer<Stream> onResponse) implements RulePause {}

    /** The DNS resolution of a host name. */
    record Name(NameLookup lookup, String host) implements RulePause {}
}
