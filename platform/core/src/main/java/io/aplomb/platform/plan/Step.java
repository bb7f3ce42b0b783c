package io.aplomb.platform.plan;

import io.aplomb.base.net.IpAddress;
import io.aplomb.cluster.alert.Recipient;
import io.aplomb.platform.compile.Artifact;
import io.aplomb.platform.compile.Background;
import io.aplomb.platform.compile.Build;
import io.aplomb.platform.compile.Definition;
import io.aplomb.platform.compile.Instance;
import io.aplomb.platform.compile.NetworkPolicy;
import io.aplomb.platform.compile.PlatformOperation;
import io.aplomb.platform.compile.Task;
import io.aplomb.platform.model.Account;
import io.aplomb.storage.backup.DestinationSpec;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** One change of a cluster. {@link Undo} declares how each is undone. Immutable. */
public sealed interface Step {
    /** Returns the change in words, in the imperative. */
    String description();

    /**
     * Returns whether this step may begin while an earlier one is in progress. Neither may need the
     * other, and at most one of them takes anything out of service.
     */
    default boolean mayOverlap(Step earlier) {
        if (earlier instanceof Upload upload
                && upload.artifact().isForBackup()
                && (this instanceof Replace || this instanceof CompareErrors)) {
            return true;
        }
        return switch (this) {
            case Upload it -> earlier instanceof Upload other && !it.needs(other);
            case Perform(PlatformOperation.CreateSet _), AwaitDatabase _ ->
                    earlier instanceof Upload;
            case RunBuild it ->
                    earlier instanceof RunBuild other && !it.machine().equals(other.machine());
            case Configure it -> it.previous().isEmpty() && earlier instanceof AwaitDatabase;
            case Start it ->
                    earlier instanceof Start other
                            && it.instance().application().equals(other.instance().application())
                            && !it.instance().machine().equals(other.instance().machine());
            default -> false;
        };
    }

    /** Changes the cluster itself. */
    record Change(String description, ClusterChange change) implements Step {}

    /**
     * Commits the settings of the firewall and the tunnel, and waits until the machines have them.
     */
    record ConfigureNetwork(
            String description, Optional<NetworkPolicy> previous, NetworkPolicy policy)
            implements Step {
        /** Returns whether the traffic begins to pass through the tunnel. */
        public boolean startsEncryption() {
            return policy.encryption() == NetworkPolicy.Encryption.ON
                    && previous.filter(known ->
                                    known.encryption() == NetworkPolicy.Encryption.PREPARED)
                            .isPresent();
        }
    }

    /** Links this site to the site of another machine. */
    record Link(String peer, IpAddress address) implements Step {
        @Override
        public String description() {
            return "link this site to " + peer;
        }
    }

    /**
     * Ends the link to the other site, and removes it from the journal.
     *
     * @param peer that site; empty if no link was observed, in which case it ends none
     */
    record Unlink(Optional<String> peer) implements Step {
        @Override
        public String description() {
            return peer.map(name -> "unlink the site " + name)
                    .orElse("forget what was shared with the former site");
        }
    }

    /** Carries out an operation, and records that in the journal. */
    record Perform(PlatformOperation operation) implements Step {
        @Override
        public String description() {
            return operation.description();
        }
    }

    /**
     * Ends what an operation has set up, and removes it from the journal.
     *
     * @param restoration the operation that sets it up again
     */
    record Forget(
            String description,
            PlatformOperation operation,
            Optional<PlatformOperation> restoration)
            implements Step {}

    /** Records an operation as done, because what it creates exists. */
    record Adopt(PlatformOperation operation) implements Step {
        @Override
        public String description() {
            return "adopt the existing "
                    + operation.key().replaceAll("^backup-(\\w+):", "backup $1 ");
        }
    }

    /**
     * Writes a certificate with its key.
     *
     * @param readers the first of these accounts that exists can read it
     */
    record InstallCertificate(String machine, String path, String text, List<String> readers)
            implements Step {
        @Override
        public String description() {
            return "restore the certificate %s:%s".formatted(machine, path);
        }

        @Override
        public String toString() {
            return description();
        }
    }

    /**
     * Adds the repository of a lost platform to the cluster, which only reads it.
     *
     * @param targetMs the {@link Rebuild#targetMs}
     */
    record Import(DestinationSpec spec, long targetMs) implements Step {
        @Override
        public String description() {
            return "read the backups in " + spec.access().location();
        }
    }

    /** Creates a secret with a random value. */
    record GenerateSecret(String name) implements Step {
        @Override
        public String description() {
            return "generate the secret " + name;
        }
    }

    /**
     * Sends a test to a recipient of alerts that is not configured yet, and fails unless it is
     * accepted.
     */
    record TestRecipient(Recipient recipient) implements Step {
        @Override
        public String description() {
            return "send a test alert to " + recipient.label();
        }
    }

    /** Waits until the database has a primary, and its replicas are up to date. */
    record AwaitDatabase() implements Step {
        @Override
        public String description() {
            return "wait for the database's replicas";
        }
    }

    /** Checks that the other file servers have every change that a machine has. */
    record CheckFiles(String machine) implements Step {
        @Override
        public String description() {
            return "check that the shared files are complete without " + machine;
        }
    }

    /** Creates an application's account on a machine, with its group and its home directory. */
    record CreateAccount(String machine, Account account) implements Step {
        @Override
        public String description() {
            return "create the account %s (%d) on %s"
                    .formatted(account.name(), account.id().orElseThrow(), machine);
        }
    }

    /** Copies a file or directory to a machine. */
    record Upload(String machine, Artifact artifact) implements Step {
        /** The copy for the backups takes its files from the machine's other copies. */
        private boolean needs(Upload earlier) {
            return machine.equals(earlier.machine)
                    && (artifact.isForBackup()
                            || artifact.digest().equals(earlier.artifact.digest()));
        }

        @Override
        public String description() {
            return "copy %s to %s (%s)".formatted(artifact.source(), machine, artifact.digest());
        }
    }

    /**
     * Rolls out a configuration file. An empty text stands for no file.
     *
     * @param watched whether each machine must stay healthy for a while
     */
    record Configure(
            String file, List<String> machines, String previous, String text, boolean watched)
            implements Step {
        @Override
        public String description() {
            String change = previous.isEmpty() ? "install" : "update";
            return "%s %s on %s"
                    .formatted(
                            text.isEmpty() ? "remove" : change, file, String.join(", ", machines));
        }
    }

    /**
     * Adds or replaces a part of the cluster's configuration, and waits for the effects.
     *
     * @param what its name in words
     */
    record Define(String what, Optional<Definition> previous, Definition definition)
            implements Step {
        @Override
        public String description() {
            return (previous.isPresent() ? "change " : "add ") + what;
        }
    }

    /** Removes a resource or an alert. */
    record Delete(String what, Definition definition) implements Step {
        @Override
        public String description() {
            return "remove " + what;
        }
    }

    /** Starts a new instance, and waits until it is healthy. */
    record Start(Instance instance) implements Step {
        @Override
        public String description() {
            return "start " + instance.id();
        }
    }

    /**
     * Drains an instance, restarts it with another definition, and returns it once it is healthy.
     */
    record Replace(Instance previous, Instance instance) implements Step {
        @Override
        public String description() {
            if (previous.equals(instance)) {
                return "finish the interrupted change of " + instance.id();
            }
            // On another port, the balancers reach it only after their own change.
            return instance.machine().isEmpty() || instance.port() != previous.port()
                    ? "restart %s, which interrupts the service".formatted(instance.id())
                    : "drain, update and check " + instance.id() + newSecrets();
        }

        private String newSecrets() {
            Set<String> names =
                    new TreeSet<>(previous.definition().formerSecrets().copies().keySet());
            names.removeAll(instance.definition().formerSecrets().copies().keySet());
            return names.isEmpty() ? "" : ", with the new value of " + String.join(", ", names);
        }
    }

    /** Stops and removes an instance that no balancer uses, once its connections have ended. */
    record Retire(Instance instance) implements Step {
        @Override
        public String description() {
            return "stop and remove " + instance.id();
        }
    }

    /** Runs a command of Aplomb's own under an application's account. It can be repeated. */
    record RunTask(String description, String machine, Task task) implements Step {}

    /** Builds an application's files on a machine. */
    record RunBuild(String machine, Build build) implements Step {
        @Override
        public String description() {
            return "%s %s on %s (%s)"
                    .formatted(
                            build.isOfDependencies() ? "install the dependencies of" : "build",
                            build.task().application(),
                            machine,
                            build.result().digest());
        }
    }

    /**
     * Leaves copies, builds and accounts to a machine that is offline, and keeps the applications
     * off that machine until it has them.
     *
     * @param ban the constraint that does so
     */
    record Defer(String machine, List<Step> steps, Definition ban) implements Step {
        @Override
        public String description() {
            return "keep the applications off %s until it has returned and has the new files"
                    .formatted(machine);
        }
    }

    /** Checks that the workers and jobs that have just been defined keep running. */
    record Watch(List<Background> resources) implements Step {
        @Override
        public String description() {
            return "check " + String.join(", ", resources.stream().map(Background::id).toList());
        }
    }

    /**
     * Compares the server errors of an application's first new instance with those of the instances
     * that still have the old version.
     */
    record CompareErrors(Instance instance, List<Instance> others) implements Step {
        @Override
        public String description() {
            return "compare the errors of %s with the previous version's".formatted(instance.id());
        }
    }
}
