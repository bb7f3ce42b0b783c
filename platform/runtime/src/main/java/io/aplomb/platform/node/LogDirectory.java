package io.aplomb.platform.node;

import io.aplomb.host.account.SystemAccount;
import io.aplomb.linux.Descriptors;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A directory of a server's logs, which is read with the permissions of the account that controls
 * it. Thread-safe.
 */
record LogDirectory(Path path) {
    /** The permission to write, for the group or for all. */
    private static final int OTHERS_WRITE = 0022;

    private interface Access<T> {
        T apply(SystemAccount account, Path directory) throws IOException;
    }

    List<String> names() throws IOException {
        return access(SystemAccount::list).stream()
                .map(file -> String.valueOf(file.getFileName()))
                .toList();
    }

    FileChannel open(String name) throws IOException {
        return access((account, directory) -> account.open(directory.resolve(name)));
    }

    private <T> T access(Access<T> access) throws IOException {
        SystemAccount account;
        try {
            account = SystemAccount.controlling(path.resolve("log"));
        } catch (FileSystemException shared) {
            return accessByDescriptor(access, shared);
        }
        return access.apply(account, path);
    }

    /**
     * On Ubuntu, a group can replace the entries of /var/log. The directory is therefore opened
     * first, and is used only if no link has led to it and only its owner can change it.
     */
    private <T> T accessByDescriptor(Access<T> access, FileSystemException refusal)
            throws IOException {
        int descriptor = Descriptors.openPath(path.toString());
        try {
            Path opened = Path.of("/proc/self/fd/" + descriptor);
            if (!Files.readSymbolicLink(opened).equals(path)
                    || ((int) Files.getAttribute(opened, "unix:mode") & OTHERS_WRITE) != 0) {
                throw refusal;
            }
            return access.apply(
                    SystemAccount.withId((int) Files.getAttribute(opened, "unix:uid")), opened);
        } finally {
            Descriptors.close(descriptor);
        }
    }
}
