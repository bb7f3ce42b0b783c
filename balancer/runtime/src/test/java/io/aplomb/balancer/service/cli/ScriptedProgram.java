package io.aplomb.balancer.service.cli;

import io.aplomb.balancer.admin.MasterControl;
import io.aplomb.base.Severity;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;

/** A fake engine that only records its calls, for testing the command line around it. */
public final class ScriptedProgram implements ProxyProgram {
    private final List<String> calls = new ArrayList<>();
    private final CountDownLatch ended = new CountDownLatch(1);
    private List<Notice> notices = List.of();
    private boolean daemon;
    private boolean listens = true;
    private Optional<Path> pidFile = Optional.empty();
    private Optional<String> startFailure = Optional.empty();
    private Optional<Setup> setup = Optional.empty();

    ScriptedProgram withNotices(Notice... reported) {
        notices = List.of(reported);
        return this;
    }

    public ScriptedProgram daemon(Path pidPath) {
        daemon = true;
        pidFile = Optional.of(pidPath);
        return this;
    }

    ScriptedProgram withoutListener() {
        listens = false;
        return this;
    }

    public ScriptedProgram failingToStart(String reason) {
        startFailure = Optional.of(reason);
        return this;
    }

    synchronized List<String> calls() {
        return List.copyOf(calls);
    }

    Setup setup() {
        return setup.orElseThrow();
    }

    private synchronized void called(String call) {
        calls.add(call);
    }

    @Override
    public Loaded load(Setup loadedSetup) {
        called("load");
        setup = Optional.of(loadedSetup);
        return new ScriptedLoaded();
    }

    private final class ScriptedLoaded implements Loaded {
        @Override
        public List<Notice> notices() {
            return notices;
        }

        @Override
        public boolean listens() {
            return listens;
        }

        @Override
        public Optional<String> unusableCertificate() {
            return Optional.empty();
        }

        @Override
        public boolean daemon() {
            return daemon;
        }

        @Override
        public boolean master() {
            return false;
        }

        @Override
        public boolean quiet() {
            return false;
        }

        @Override
        public Optional<Path> pidFile() {
            return pidFile;
        }

        @Override
        public Running start() throws StartException {
            called("start");
            if (startFailure.isPresent()) {
                throw new StartException(startFailure.get());
            }
            return new ScriptedRunning();
        }
    }

    private final class ScriptedRunning implements Running {
        @Override
        public void reopenLogs() {
            throw new AssertionError("only nginx reopens logs");
        }

        @Override
        public List<Integer> copyListeningSockets() {
            throw new AssertionError("only nginx starts a successor");
        }

        @Override
        public Reload reload() {
            called("reload");
            return new Reload(false, List.of(new Notice(Severity.ALERT, "[x.cfg:3] nonsense")));
        }

        @Override
        public List<Notice> finishStartup() {
            called("settle");
            return List.of();
        }

        @Override
        public void listenForMaster(String bind, MasterControl control) {
            called("listenForMaster " + bind);
        }

        @Override
        public List<MasterControl.Child> programs() {
            return List.of();
        }

        @Override
        public int exitStatus() {
            return 0;
        }

        @Override
        public void accept(boolean enabled) {
            called("accept " + enabled);
        }

        @Override
        public void drain() {
            called("drain");
            ended.countDown();
        }

        @Override
        public void stop() {
            called("stop");
            ended.countDown();
        }

        @Override
        public void awaitEnd() throws InterruptedException {
            ended.await();
        }
    }
}
