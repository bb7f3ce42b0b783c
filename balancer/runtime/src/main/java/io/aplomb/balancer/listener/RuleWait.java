package io.aplomb.balancer.listener;

import io.aplomb.balancer.expr.facts.VariableName;
import io.aplomb.balancer.expr.value.Value;
import io.aplomb.balancer.model.NameLookup;
import io.aplomb.balancer.model.Resolvers;
import io.aplomb.balancer.routing.stream.RulePause;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.state.names.ConfiguredNames;
import io.aplomb.balancer.transport.Deadline;
import io.aplomb.balancer.transport.Loop;
import io.aplomb.base.Check;
import io.aplomb.base.net.IpAddress;
import org.jspecify.annotations.Nullable;

/**
 * Has a request wait for what a rule wants, then lets its rules go on. One for each stream, reused;
 * on the stream's loop.
 */
public final class RuleWait {

    private final SessionContext session;
    private final Loop loop;
    private final Stream stream;
    private final Runnable goOn;
    private @Nullable RulePause pause;
    private final Deadline deadline =
            new Deadline() {
                @Override
                protected void expired(long nowMs) {
                    end();
                }
            };

    /**
     * @param goOn runs the rules again, which continue behind the one that waited
     */
    public RuleWait(SessionContext session, Stream stream, Runnable goOn) {
        this.session = session;
        this.loop = session.loop();
        this.stream = stream;
        this.goOn = goOn;
    }

    /** Waits for what the rules of the stream have asked for. */
    public void begin() {
        RulePause wanted = Check.present(stream.ruleState().pause(), "what a rule waits for");
        pause = wanted;
        switch (wanted) {
            case RulePause.Time(long timeMs) -> loop.armIn(deadline, timeMs);
            case RulePause.Input(long timeMs) -> loop.armIn(deadline, timeMs);
            case RulePause.Name(NameLookup lookup, String host) -> {
                loop.armIn(deadline, patienceMs(lookup.resolvers()));
                session.services()
                        .lookUp(
                                lookup.resolvers(),
                                host,
                                lookup.prefersV4(),
                                address ->
                                        loop.execute(
                                                () -> found(wanted, lookup.variable(), address)));
            }
        }
    }

    /** Both families are asked for, one after the other; a reload may have ended the asking. */
    private static long patienceMs(Resolvers section) {
        return 2 * section.retryMs() * (section.tries() + 1L);
    }

    /** The client has sent more. */
    public void inputCame() {
        if (pause instanceof RulePause.Input) {
            end();
        }
    }

    /** Whether the rules wait. */
    public boolean isWaiting() {
        return pause != null;
    }

    @SuppressWarnings("ReferenceEquality") // another request may ask for the same name
    private void found(RulePause asked, String variable, @Nullable IpAddress address) {
        if (asked != pause) {
            return;
        }
        VariableName name = ConfiguredNames.variable(variable);
        if (address != null && name != null) {
            stream.variables().set(name, Value.of(address));
        }
        end();
    }

    private void end() {
        cancel();
        goOn.run();
    }

    /** The request is over. */
    public void cancel() {
        pause = null;
        loop.disarm(deadline);
    }

    /** The session is over. */
    public void close() {
        pause = null;
        loop.forget(deadline);
    }
}
