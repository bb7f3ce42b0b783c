package io.aplomb.balancer.routing.stream;

import io.aplomb.balancer.expr.facts.VariableName;
import io.aplomb.balancer.expr.facts.VariableScope;
import io.aplomb.balancer.expr.facts.Variables;
import io.aplomb.balancer.expr.value.Value;
import io.aplomb.balancer.model.GlobalSettings;
import org.jspecify.annotations.Nullable;

/**
 * The variables of a stream by scope. {@code proc} is shared by the process, {@code sess} lives as
 * long as the connection, the others as long as the request.
 */
public final class StreamVariables implements Variables {

    private final ProcessVariables process;
    private final GlobalSettings.VariableLimits limits;
    private VariableStore session;
    private final VariableStore transaction;
    private final VariableStore message;
    private VariableScope messageScope = VariableScope.REQ;

    StreamVariables(
            ProcessVariables process, GlobalSettings.VariableLimits limits, VariableStore session) {
        this.process = process;
        this.limits = limits;
        this.session = session;
        this.transaction = process.newStore();
        this.message = process.newStore();
    }

    /** Those of a health check, which has the scope {@code check} where a stream has messages. */
    public static StreamVariables ofCheck(
            ProcessVariables process, GlobalSettings.VariableLimits limits) {
        StreamVariables variables = new StreamVariables(process, limits, process.newStore());
        variables.messageScope = VariableScope.CHECK;
        return variables;
    }

    @Override
    public @Nullable Value get(VariableName name) {
        if (name.scope() == VariableScope.PROC) {
            return process.get(name);
        }
        VariableStore scope = open(name.scope());
        return scope == null ? null : scope.get(name);
    }

    @Override
    public void set(VariableName name, Value value) {
        if (name.scope() == VariableScope.PROC) {
            process.set(name, value, limits);
            return;
        }
        VariableStore scope = open(name.scope());
        if (scope != null) {
            scope.set(name, value, limits);
        }
    }

    @Override
    public void unset(VariableName name) {
        if (name.scope() == VariableScope.PROC) {
            process.unset(name);
            return;
        }
        VariableStore scope = open(name.scope());
        if (scope != null) {
            scope.unset(name);
        }
    }

    /** Those of the scope {@code txn} begin as copies of another stream's. */
    public void copyTransaction(StreamVariables original) {
        transaction.copyFrom(original.transaction);
    }

    /** Request variables end where response processing begins. */
    void beginResponse() {
        if (messageScope != VariableScope.RES) {
            messageScope = VariableScope.RES;
            message.clear();
        }
    }

    void beginRequest() {
        messageScope = VariableScope.REQ;
        message.clear();
        transaction.clear();
    }

    /** Forgets all but those of the process. */
    public void beginSession() {
        beginRequest();
        session.clear();
    }

    /** Those of the scope {@code sess} are in this store from now on. */
    void session(VariableStore store) {
        session = store;
    }

    private @Nullable VariableStore open(VariableScope scope) {
        return switch (scope) {
            case SESS -> session;
            case TXN -> transaction;
            case REQ, RES, CHECK -> scope == messageScope ? message : null;
            case PROC -> null;
        };
    }
}
