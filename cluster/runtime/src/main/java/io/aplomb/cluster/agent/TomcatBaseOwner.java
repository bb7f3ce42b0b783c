package io.aplomb.cluster.agent;

import io.aplomb.host.account.SystemAccount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The ownership of a Tomcat base, which may be missing, or belong to root or to a former user. */
final class TomcatBaseOwner {
    private static final Logger LOG = LoggerFactory.getLogger(TomcatBaseOwner.class);
    private static final String PRIVATE = "rwx------";

    /** A file that exists in a base while root gives it to the account. */
    private static final String TRANSFER_MARKER = ".aplomb-transfer";

    private TomcatBaseOwner() {}

    /** Ensures that the base exists, and that it belongs to the account or to root. */
    static void establish(TomcatParameters wanted, SystemAccount account) throws IOException {
        Path base = wanted.base();
        if (Files.exists(base, LinkOption.NOFOLLOW_LINKS) && !isUsable(base, account)) {
            setAside(wanted);
        }
        if (!account.switched() && !SystemAccount.isRootOnly(base)) {
            throw new IOException(
                    "an account other than root controls %s; set the parameter user, or choose another base"
                            .formatted(base));
        }
        account.createDirectory(base, PRIVATE);
        if (account.switched() && SystemAccount.hasRootOnlyEntries(base) && isForAccount(wanted)) {
            Files.write(base.resolve(TRANSFER_MARKER), new byte[0]);
            transfer(base.toRealPath(), account);
        }
        if (Files.getAttribute(base, "unix:uid").equals(account.uid())) {
            account.run(() -> closeToOthers(wanted));
        }
    }

    private static boolean isUsable(Path base, SystemAccount account) throws IOException {
        return SystemAccount.isRootOnly(base)
                || Files.getAttribute(base, "unix:uid", LinkOption.NOFOLLOW_LINKS)
                        .equals(account.uid())
                || (Files.isSymbolicLink(base)
                        && Files.getAttribute(base, "unix:uid").equals(account.uid()));
    }

    /**
     * Renames the base of a former user, and closes it. Nothing in it is used again, because its
     * configuration would run that user's code as the new one.
     */
    private static void setAside(TomcatParameters wanted) throws IOException {
        Path base = wanted.base();
        if (!SystemAccount.hasRootOnlyEntries(Objects.requireNonNull(base.getParent()))
                || !Files.isDirectory(base, LinkOption.NOFOLLOW_LINKS)
                || wanted.home().startsWith(base)
                || wanted.war().filter(war -> war.startsWith(base)).isPresent()) {
            throw new IOException(
                    "%s belongs neither to Tomcat's user nor to root; change its owner, or choose another base"
                            .formatted(base));
        }
        Path former =
                base.resolveSibling(base.getFileName() + ".former-" + Instant.now().toEpochMilli());
        Files.move(base, former, StandardCopyOption.ATOMIC_MOVE);
        Files.setAttribute(former, "unix:uid", 0);
        Files.setPosixFilePermissions(former, PosixFilePermissions.fromString(PRIVATE));
        LOG.warn("{} belonged to another user, and was renamed to {}", base, former);
    }

    /**
     * Returns whether a base of root's is to be given to the account. One in which the operator has
     * given it only some directories, or which is the installation itself, stays as it is.
     */
    private static boolean isForAccount(TomcatParameters wanted) throws IOException {
        Path base = wanted.base();
        return !wanted.home().startsWith(base)
                && (Files.exists(base.resolve(TRANSFER_MARKER)) || isRootOnlyTree(base));
    }

    private static boolean isRootOnlyTree(Path directory) throws IOException {
        if (!SystemAccount.hasRootOnlyEntries(directory)) {
            return false;
        }
        for (Path entry : entries(directory)) {
            if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)
                    ? !isRootOnlyTree(entry)
                    : !SystemAccount.isRootOnly(entry)) {
                return false;
            }
        }
        return true;
    }

    /** Changes a directory after its entries, so that the account cannot interfere. */
    private static void transfer(Path directory, SystemAccount account) throws IOException {
        if (SystemAccount.hasRootOnlyEntries(directory)) {
            for (Path entry : entries(directory)) {
                if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
                    transfer(entry, account);
                } else if (Files.isRegularFile(entry, LinkOption.NOFOLLOW_LINKS)
                        && Files.getAttribute(entry, "unix:nlink").equals(1)) {
                    account.own(entry);
                }
            }
            account.own(directory);
        }
    }

    private static List<Path> entries(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.toList();
        }
    }

    /** Permissions that admit only a group are the operator's choice. */
    private static void closeToOthers(TomcatParameters wanted) throws IOException {
        Path base = wanted.base();
        Files.deleteIfExists(base.resolve(TRANSFER_MARKER));
        if (Files.getPosixFilePermissions(base).contains(PosixFilePermission.OTHERS_EXECUTE)
                && !wanted.home().startsWith(base)) {
            Files.setPosixFilePermissions(base, PosixFilePermissions.fromString(PRIVATE));
        }
    }
}
