package io.aplomb.platform.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.host.rpc.Operations;
import io.aplomb.platform.compile.Task;
import io.aplomb.platform.job.JobState;
import io.aplomb.platform.plan.History;
import io.aplomb.platform.plan.WrittenFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The tasks and the history of a fake cluster. A task takes three polls, and fails if its command
 * has "exit 3".
 */
public final class FakeApplications {
    /** The ids of the tasks that have run to their end. */
    public final List<String> ended = new ArrayList<>();

    /** The releases of the operating system that are not the usual one, by machine. */
    public final Map<String, String> systems = new HashMap<>();

    /** What the applications have written into their earlier releases, by machine. */
    public final Map<String, List<WrittenFiles>> written = new HashMap<>();

    /** The entries of the home directories that are writable, by machine. */
    public final Map<String, List<String>> openHomes = new HashMap<>();

    /** The tests and the notices that have been sent. */
    public final List<String> alerts = new ArrayList<>();

    /** Whether release commands fail at a lock. */
    public boolean blocked;

    public History history = History.EMPTY;
    public final List<JobState> jobs = new ArrayList<>();

    private final Map<String, Run> running = new HashMap<>();
    private final List<LogLine> output = new ArrayList<>();

    private record Run(String machine, Task task, AtomicInteger polls) {}

    Operations operations(FakeMachine machine) {
        return new Operations()
                .on(
                        AlertClient.TEST,
                        recipient -> {
                            alerts.add("test " + recipient.value());
                            return new MachineClient.Problem(
                                    Optional.of("550 unknown")
                                            .filter(_ -> recipient.value().startsWith("nobody@")));
                        })
                .onVoid(
                        AlertClient.ANNOUNCE,
                        it -> alerts.add("%s %s: %s".formatted(it.subject(), it.kind(), it.text())))
                .onVoid(
                        ApplicationClient.START,
                        task -> {
                            assertThat(running)
                                    .as("tasks in progress")
                                    .doesNotContainKey(task.id());
                            start(machine, task);
                        })
                .onVoid(ApplicationClient.BUILD, build -> start(machine, build.task()))
                .onVoid(ApplicationClient.BUILT, build -> machine.unpack(build.result().digest()))
                .on(
                        ApplicationClient.WRITTEN,
                        _ ->
                                written.getOrDefault(machine.name(), List.of())
                                        .toArray(WrittenFiles[]::new))
                .on(
                        ApplicationClient.HOME,
                        _ ->
                                new ApplicationClient.Home(
                                        Optional.ofNullable(openHomes.get(machine.name()))))
                .on(ApplicationClient.STATUS, task -> status(machine, task))
                .on(
                        ApplicationClient.LOGS,
                        query -> {
                            NewestLines found = new NewestLines(query, _ -> true);
                            output.forEach(found::add);
                            return found.result().toArray(LogLine[]::new);
                        })
                .on(
                        ApplicationClient.FILES,
                        name -> new ApplicationClient.Texts(machine.files(name)))
                .on(ApplicationClient.HISTORY, _ -> history)
                .on(ApplicationClient.JOBS, _ -> jobs.toArray(JobState[]::new))
                .onVoid(
                        ApplicationClient.RECORD,
                        next -> {
                            history = History.decode(next.encode());
                            machine.change("history");
                        });
    }

    /** Adds a line to the log of a source, on every machine. */
    public void print(String source, String text) {
        output.add(new LogLine(output.size() + 1L, source, text));
    }

    private void start(FakeMachine machine, Task task) throws IOException {
        running.put(task.id(), new Run(machine.name(), task, new AtomicInteger()));
        print(task.name(), "output of " + task.id());
        machine.change("run " + task.id());
    }

    private ApplicationClient.TaskStatus status(FakeMachine machine, Task task) {
        Run run = running.get(task.id());
        if (run == null || !run.machine().equals(machine.name())) {
            return new ApplicationClient.TaskStatus(false, Optional.of("was interrupted"));
        }
        if (run.polls().incrementAndGet() < 3) {
            return new ApplicationClient.TaskStatus(true, Optional.empty());
        }
        running.remove(task.id());
        ended.add(task.id());
        if (task.name().equals(Task.RELEASE) && blocked) {
            return new ApplicationClient.TaskStatus(
                    false, Optional.of("exited with status 1"), "it has waited behind session 7");
        }
        return new ApplicationClient.TaskStatus(
                false,
                Optional.of("exited with status 3")
                        .filter(_ -> run.task().parameter("command").contains("exit 3")));
    }
}
