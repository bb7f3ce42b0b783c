package io.aplomb.vip.node;

import io.aplomb.vip.model.Script;
import io.aplomb.vip.model.ScriptUser;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Runner for configured scripts. Executes each directly, without a shell, as its configured user, and discards its output as keepalived does. Thread-safe; each call blocks its own thread. */
public final class ScriptRunner {

    private final ScriptRules rules;

    /** Cache of user lookups, so that an unavailable directory server does not make checks fail. */
    private final Map<Script, Optional<ScriptRules.Identity>> identities =
            new ConcurrentHashMap<>();

    /** Creates a runner. @param defaultUser the user for scripts that specify none; if null, {@code keepalived_script} if that user exists, otherwise this process's user @param security whether to refuse to run scripts as root that other users can modify */
    public ScriptRunner(@Nullable ScriptUser defaultUser, boolean security) {
        this.rules = new ScriptRules(defaultUser, security);
    }

    /** Result of a run. */
    public sealed interface Outcome {

        boolean isSuccess();

        /** Returns a description for the log. */
        String text();

        /** The script exited. */
        record Ended(int status) implements Outcome {
            @Override
            public boolean isSuccess() {
                return status == 0;
            }

            @Override
            public String text() {
                return "exit status " + status;
            }
        }

        /** The script exceeded its time limit and was killed. */
        record TimedOut(long limitNs) implements Outcome {
            @Override
            public boolean isSuccess() {
                return false;
            }

            @Override
            public String text() {
                return "timed out after " + TimeUnit.NANOSECONDS.toMillis(limitNs) + " ms";
            }
        }

        /** The script could not be started. */
        record NotStarted(String reason) implements Outcome {
            @Override
            public boolean isSuccess() {
                return false;
            }

            @Override
            public String text() {
                return reason;
            }
        }
    }

    /** Runs a script and waits for it to exit. @param limitNs time after which the script and its descendants are killed */
    public Outcome run(Script script, long limitNs, String... moreArguments)
            throws InterruptedException {
        Process process;
        try {
            process = start(script, moreArguments);
        } catch (IOException refused) {
            return new Outcome.NotStarted(String.valueOf(refused.getMessage()));
        }
        try {
            if (process.waitFor(limitNs, TimeUnit.NANOSECONDS)) {
                return new Outcome.Ended(process.exitValue());
            }
            return new Outcome.TimedOut(limitNs);
        } finally {
            if (process.isAlive()) {
                process.descendants().forEach(ProcessHandle::destroyForcibly);
                process.destroyForcibly();
            }
        }
    }

    private Process start(Script script, String... moreArguments) throws IOException {
        Optional<ScriptRules.Identity> who = identity(script);
        Optional<String> objection = rules.objection(script, who);
        if (objection.isPresent()) {
            throw new IOException(objection.get());
        }
        List<String> words = new ArrayList<>(who.map(ScriptRunner::become).orElse(List.of()));
        words.addAll(script.words());
        words.addAll(List.of(moreArguments));
        ProcessBuilder builder =
                new ProcessBuilder(words)
                        .redirectInput(ProcessBuilder.Redirect.from(new java.io.File("/dev/null")))
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().put("PATH", ScriptRules.PATH);
        return builder.start();
    }

    private Optional<ScriptRules.Identity> identity(Script script) throws IOException {
        Optional<ScriptRules.Identity> known = identities.get(script);
        if (known == null) {
            known = rules.identity(script);
            identities.put(script, known);
        }
        return known;
    }

    /** Returns the command prefix that switches user. setpriv(1) from util-linux execs the script, so no intermediate process remains. */
    private static List<String> become(ScriptRules.Identity who) {
        return who.equals(ScriptRules.Identity.ROOT)
                ? List.of()
                : List.of(
                        "setpriv",
                        "--reuid=" + who.user(),
                        "--regid=" + who.group(),
                        "--init-groups",
                        "--");
    }
}
