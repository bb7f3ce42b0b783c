package io.aplomb.balancer.upstream.check;

import io.aplomb.balancer.expr.SampleContext;
import io.aplomb.balancer.expr.SampleExpression;
import io.aplomb.balancer.expr.facts.Captures;
import io.aplomb.balancer.expr.facts.ConnectionFacts;
import io.aplomb.balancer.expr.facts.ListenerFacts;
import io.aplomb.balancer.expr.facts.LogFacts;
import io.aplomb.balancer.expr.facts.Payload;
import io.aplomb.balancer.expr.facts.ProcessFacts;
import io.aplomb.balancer.expr.facts.ProxyFacts;
import io.aplomb.balancer.expr.facts.StickTables;
import io.aplomb.balancer.expr.facts.TableView;
import io.aplomb.balancer.expr.facts.TrackedCounter;
import io.aplomb.balancer.expr.facts.UserLists;
import io.aplomb.balancer.expr.value.SampleType;
import io.aplomb.balancer.expr.value.Value;
import io.aplomb.balancer.model.CheckStep;
import io.aplomb.balancer.routing.stream.StreamVariables;
import io.aplomb.balancer.state.RunningProxies;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.http.HttpHead;
import java.time.ZoneId;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * Evaluation context for the expressions of one check. It provides the server, the process and the
 * check's variables; samples that need a client or a request are absent.
 */
final class CheckContext implements SampleContext {

    private static final long US_PER_MS = 1_000;

    private final ServerRuntime server;
    private final HealthChecks checks;
    private final StreamVariables variables;
    private @Nullable ConnectionFacts connection;
    private @Nullable HttpHead head;
    private @Nullable Payload payload;

    CheckContext(ServerRuntime server, HealthChecks checks) {
        this.server = server;
        this.checks = checks;
        this.variables =
                StreamVariables.ofCheck(
                        checks.variables(),
                        checks.proxies().config().global().tuning().variables());
    }

    void connected(ConnectionFacts facts) {
        connection = facts;
    }

    /** Records the response received so far: a head and its body, or raw bytes. */
    void responseReceived(@Nullable HttpHead responseHead, Payload data) {
        head = responseHead;
        payload = data;
    }

    /** Executes {@code set-var}, {@code set-var-fmt} or {@code unset-var}. */
    void apply(CheckStep.SetVariable step) {
        if (step.format() != null) {
            step.target().assign(variables, Value.of(step.format().render(this)));
        } else if (step.value() == null) {
            variables.unset(step.target().name());
        } else {
            Value value = step.value().evaluate(this);
            if (value != null) {
                step.target().assign(variables, value);
            }
        }
    }

    /** Evaluates an expression as an integer, or returns the fallback. */
    int integer(@Nullable SampleExpression expression, int fallback) {
        Value value = expression == null ? null : expression.evaluate(this, SampleType.STR);
        Long number = value == null ? null : value.asInteger();
        return number == null ? fallback : number.intValue();
    }

    @Override
    public long wallClockUs() {
        return System.currentTimeMillis() * US_PER_MS;
    }

    @Override
    public long monotonicNs() {
        return System.nanoTime();
    }

    @Override
    public ZoneId timeZone() {
        return ZoneId.systemDefault();
    }

    @Override
    public long nextRandom() {
        return ThreadLocalRandom.current().nextLong();
    }

    @Override
    public ProcessFacts process() {
        return checks.process();
    }

    @Override
    public ConnectionFacts clientConnection() {
        return NoConnection.INSTANCE;
    }

    @Override
    public @Nullable ListenerFacts listener() {
        return null;
    }

    @Override
    public @Nullable ConnectionFacts serverConnection() {
        return connection;
    }

    @Override
    public @Nullable HttpHead requestHead() {
        return null;
    }

    @Override
    public @Nullable HttpHead responseHead() {
        return head;
    }

    @Override
    public @Nullable Payload requestPayload() {
        return null;
    }

    @Override
    public @Nullable Payload responsePayload() {
        return payload;
    }

    @Override
    public @Nullable Payload requestBody() {
        return null;
    }

    @Override
    public @Nullable Payload responseBody() {
        return payload;
    }

    @Override
    public boolean inputIsFinal() {
        return true;
    }

    @Override
    public ProxyFacts frontend() {
        return server.backendRuntime();
    }

    @Override
    public ProxyFacts backend() {
        return server.backendRuntime();
    }

    @Override
    public ServerRuntime server() {
        return server;
    }

    @Override
    public RunningProxies proxies() {
        return checks.proxies();
    }

    @Override
    public StreamVariables variables() {
        return variables;
    }

    @Override
    public StickTables tables() {
        return new StickTables() {
            @Override
            public @Nullable TableView table(String name) {
                return checks.table(name);
            }

            @Override
            public @Nullable TrackedCounter tracked(int index) {
                return null;
            }
        };
    }

    @Override
    public Captures captures() {
        return NoCaptures.INSTANCE;
    }

    @Override
    public UserLists userLists() {
        return (list, user, password) -> null;
    }

    @Override
    public @Nullable String compression() {
        return null;
    }

    @Override
    public @Nullable String uniqueId() {
        return null;
    }

    @Override
    public boolean firstRequest() {
        return true;
    }

    @Override
    public int priorityClass() {
        return 0;
    }

    @Override
    public int priorityOffsetMs() {
        return 0;
    }

    @Override
    public @Nullable LogFacts logFacts() {
        return null;
    }
}
