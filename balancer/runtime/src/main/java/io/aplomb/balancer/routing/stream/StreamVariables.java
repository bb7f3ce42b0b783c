package io.aplomb.balancer.routing.stream;

import io.aplomb.balancer.expr.facts.VariableName;
import io.aplomb.balancer.expr.facts.VariableScope;
import io.aplomb.balancer.expr.facts.Variables;
import io.aplomb.balancer.expr.value.Value;
import io.aplomb.balancer.model.GlobalSettings;
import org.jspecify.annotations.Nullable;

/**
 * Variables of a stream by scope. {@code proc} is shared by the process, {@code sess} lasts for the
 * connection, and the others last for the request. Confined to one thread.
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

    /**
     * Creates the variables of a health check, which has the {@code check} scope instead of the
     * message scopes.
     */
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

    /** Copies the {@code txn} variables of another stream. */
    public void copyTransaction(StreamVariables original) {
        transaction.copyFrom(original.transaction);
    }

    /** Copies the variables of all scopes of another stream, except those of the process. */
    void copyAll(StreamVariables original) {
        copyTransaction(original);
        session.copyFrom(original.session);
        message.copyFrom(original.message);
    }

    /** Clears the request variables when response processing starts. */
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

    /** Clears all variables except those of the process. */
    public void beginSession() {
        beginRequest();
        session.clear();
    }

    /** Sets the store for the {@code sess} scope. */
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
