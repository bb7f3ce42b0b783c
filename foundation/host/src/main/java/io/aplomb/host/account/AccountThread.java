package io.aplomb.host.account;

import io.aplomb.host.process.ProgramFiles;
import io.aplomb.linux.PlatformThread.Task;
import io.aplomb.linux.ThreadCredentials;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A thread that runs one task with the credentials of an account, and then ends. */
final class AccountThread<T> {
    /** How long an interrupted task may take to end. One that is blocked in open(2) never does. */
    private static final Duration INTERRUPT_LIMIT = Duration.ofSeconds(2);

    /** Makes the creation of a thread fail, because it would inherit the credentials. */
    private static final InheritableThreadLocal<Boolean> NO_THREADS =
            new InheritableThreadLocal<>() {
                @Override
                protected Boolean childValue(Boolean parent) {
                    throw new IllegalStateException(
                            "work as another account must not start a thread or a program");
                }
            };

    // No future: waking a virtual thread can start a carrier, which inherits the credentials.
    private volatile @Nullable T result;
    private volatile @Nullable Throwable failure;

    private AccountThread() {}

    static <T> T call(SystemAccount account, Task<T> task) throws IOException {
        ProgramFiles.holdOpen();
        AccountThread<T> call = new AccountThread<>();
        await(Thread.ofPlatform().daemon().name("account").start(() -> call.run(account, task)));
        return switch (call.failure) {
            case null -> Objects.requireNonNull(call.result);
            case IOException checked -> throw checked;
            case RuntimeException unchecked -> throw unchecked;
            case Throwable error -> throw new IllegalStateException(error);
        };
    }

    private void run(SystemAccount account, Task<T> task) {
        try {
            NO_THREADS.set(true);
            ThreadCredentials.assume(account.uid(), account.gid(), account.groups());
            try {
                result = task.run();
            } finally {
                ThreadCredentials.resumeRoot();
            }
        } catch (IOException | RuntimeException | Error thrown) {
            failure = thrown;
        }
    }

    private static void await(Thread thread) throws InterruptedIOException {
        try {
            thread.join();
        } catch (InterruptedException interrupted) {
            thread.interrupt();
            try {
                thread.join(INTERRUPT_LIMIT);
            } catch (InterruptedException again) {
                interrupted.addSuppressed(again);
            }
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }
}
