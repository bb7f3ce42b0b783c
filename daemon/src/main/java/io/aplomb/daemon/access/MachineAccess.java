package io.aplomb.daemon.access;

import io.aplomb.console.access.Credential;
import io.aplomb.console.access.PrivateFiles;
import io.aplomb.console.access.TokenStore;
import io.aplomb.console.audit.AuditEntry;
import io.aplomb.console.audit.AuditLog;
import io.aplomb.host.process.StateDirectory;
import io.aplomb.host.process.StateLocation;
import io.aplomb.host.rpc.AdminClient.NotListeningException;
import io.aplomb.host.rpc.Operation;
import io.aplomb.host.rpc.RpcClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The credentials and the audit log, as a process on a machine uses them. In a cluster, changes go
 * through the machine's daemon. Thread-safe.
 *
 * @param warnings receives what keeps a change from taking effect on some machine
 */
public record MachineAccess(Map<String, String> environment, Consumer<String> warnings)
        implements TokenStore.Cluster {
    /** The request that the cluster add a credential. */
    public static final Operation<Credential, Outcome> ADD =
            new Operation<>("access.add", Credential.class, Outcome.class);

    /** The request that the cluster remove the credential that has a name. */
    public static final Operation<String, Outcome> REMOVE =
            new Operation<>("access.remove", String.class, Outcome.class);

    /** The request for a number of audit entries from each other machine. */
    public static final Operation<Integer, AuditEntry[]> OTHER_AUDITS =
            new Operation<>("access.other-audits", Integer.class, AuditEntry[].class);

    private static final Logger LOG = LoggerFactory.getLogger("aplomb.console");

    /** The result of a change. */
    public record Outcome(boolean done, List<String> warnings) {}

    /** Returns the directory of the tokens and the audit log. */
    public static Path directory(Map<String, String> environment) throws IOException {
        return StateLocation.of(environment)
                .orElseThrow(() -> new IOException("there is no HOME to keep tokens in"))
                .resolve("console");
    }

    /** Opens the machine's credentials. */
    public TokenStore tokens() throws IOException {
        return new TokenStore(
                directory(environment), () -> isMember() ? Optional.of(this) : Optional.empty());
    }

    /** Opens the machine's audit log. */
    public AuditLog audit() throws IOException {
        return new AuditLog(
                PrivateFiles.ensureDirectory(directory(environment)), this::otherAudits);
    }

    /** Returns whether the machine belongs to a cluster. */
    public boolean isMember() {
        return Files.exists(StateDirectory.of(environment).membership());
    }

    @Override
    public boolean add(Credential credential) throws IOException {
        return change(ADD, credential);
    }

    @Override
    public boolean remove(String name) throws IOException {
        return change(REMOVE, name);
    }

    private <Q> boolean change(Operation<Q, Outcome> operation, Q request) throws IOException {
        try {
            Outcome outcome = daemon().call(operation, request);
            outcome.warnings().forEach(warnings);
            return outcome.done();
        } catch (NotListeningException stopped) {
            throw new IOException(
                    "tokens and keys belong to the cluster, and Aplomb is not running here; use another machine",
                    stopped);
        }
    }

    private List<AuditEntry> otherAudits(int count) {
        try {
            return isMember() ? List.of(daemon().call(OTHER_AUDITS, count)) : List.of();
        } catch (IOException unavailable) {
            LOG.debug("The audit logs of the other machines are not available.", unavailable);
            return List.of();
        }
    }

    private RpcClient daemon() {
        return RpcClient.of(StateDirectory.of(environment).socket());
    }
}
