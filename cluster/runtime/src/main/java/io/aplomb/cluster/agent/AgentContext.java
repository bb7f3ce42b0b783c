package io.aplomb.cluster.agent;

import io.aplomb.cluster.secret.SecretExpansion;
import io.aplomb.linux.ChildProcess.Command;
import java.util.Optional;

/** One action of a {@link ResourceAgent}: its request, and what it may use. Thread-safe. */
public final class AgentContext {
    private final AgentCall call;
    private final AgentPaths paths;
    private final AgentServices cluster;
    private final SecretExpansion secrets;
    private final Interruption interruption;

    AgentContext(
            AgentCall call,
            AgentPaths paths,
            AgentServices cluster,
            SecretExpansion secrets,
            Interruption interruption) {
        this.call = call;
        this.paths = paths;
        this.cluster = cluster;
        this.secrets = secrets;
        this.interruption = interruption;
    }

    /** Returns the request. Its parameters contain references to secrets, never their values. */
    public AgentCall call() {
        return call;
    }

    /** Returns the name and the directories of this node. */
    public AgentPaths paths() {
        return paths;
    }

    /** Returns the cluster's nodes, attributes and routes. */
    public AgentServices cluster() {
        return cluster;
    }

    /**
     * Replaces the references to secrets in a text by their values. These are removed from the
     * action's result.
     *
     * @throws InvalidParameterException if a secret does not exist
     */
    public String reveal(String text) throws InvalidParameterException {
        return reveal(secrets, text);
    }

    static String reveal(SecretExpansion secrets, String text) throws InvalidParameterException {
        String expanded = secrets.expand(text);
        Optional<String> failure = secrets.failure();
        if (failure.isPresent()) {
            throw new InvalidParameterException(failure.get());
        }
        return expanded;
    }

    SecretExpansion secrets() {
        return secrets;
    }

    /** Runs a program and waits for it. It is terminated if the action times out. */
    public AgentResult run(Command command) {
        return ProgramRun.runAsAgent(command, interruption);
    }

    /** Returns whether the action has timed out or was cancelled, and should return. */
    public boolean isAbortRequested() {
        return interruption.isAbortRequested();
    }
}
