package io.aplomb.platform.node;

import io.aplomb.host.account.SystemAccount;
import io.aplomb.host.process.ProcessRunner;
import io.aplomb.host.process.SystemPrograms;
import io.aplomb.linux.UserDatabase;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;

/**
 * The applications' own accounts on this machine. A lab without root has only one user, which then
 * stands for all of them.
 */
final class Accounts {
    /** The programs wait up to 15 s for the lock of the user database (lckpwdf(3)). */
    private static final int LIMIT_S = 60;

    private static final int MESSAGE_BYTES = 4096;

    private Accounts() {}

    /** Returns whether {@link #create} has nothing to do. */
    static boolean exists(String name, int id, boolean hasRange) throws IOException {
        return !SystemAccount.canSwitch()
                || (hasUser(name, id)
                        && HomeDirectory.of(name).exists()
                        && (!hasRange
                                || (SubordinateIds.USERS.has(name, id)
                                        && SubordinateIds.GROUPS.has(name, id))));
    }

    private static boolean hasUser(String name, int id) {
        return UserDatabase.user(name)
                .filter(user -> user.id() == id && user.group() == id)
                .isPresent();
    }

    /**
     * Creates what is missing of an account without a password, its group, its home directory and
     * its subordinate IDs.
     *
     * @throws IOException if the name or the number belongs to another account or group
     */
    static synchronized void create(String name, int id, boolean hasRange)
            throws IOException, InterruptedException {
        if (exists(name, id, hasRange)) {
            return;
        }
        String number = Integer.toString(id);
        HomeDirectory home = HomeDirectory.of(name);
        if (!UserDatabase.group(name).equals(OptionalInt.of(id))) {
            run("groupadd", "--system", "--gid", number, name);
        }
        if (!hasUser(name, id)) {
            run(
                    "useradd",
                    "--system",
                    "--no-log-init",
                    "--uid",
                    number,
                    "--gid",
                    number,
                    "--no-create-home",
                    "--home-dir",
                    home.path().toString(),
                    "--shell",
                    "/usr/sbin/nologin",
                    name);
        }
        home.create(SystemAccount.named(name));
        for (SubordinateIds ids : List.of(SubordinateIds.USERS, SubordinateIds.GROUPS)) {
            if (hasRange && !ids.has(name, id)) {
                run(ids.addition(name, id));
            }
        }
    }

    private static void run(String... command) throws IOException, InterruptedException {
        ProcessRunner.Result result =
                new ProcessRunner(List.of(command))
                        .environment(Map.of("PATH", SystemPrograms.SEARCH_PATH))
                        .captureMerged(MESSAGE_BYTES)
                        .run(LIMIT_S, TimeUnit.SECONDS);
        if (result.status() != 0) {
            throw new IOException(
                    result.output().strip()
                            + "\n  rename the application, or create an account on all its machines and name that in 'user'");
        }
    }
}
