package io.aplomb.databases.mysql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.databases.model.Engine;
import io.aplomb.databases.model.Member;
import io.aplomb.databases.model.Option;
import io.aplomb.databases.model.Settings;
import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.SystemTest;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Runs on MySQL 8.4, or with {@code -Daplomb.mysql=9} on 9. See tests/soak/README.md. */
@SystemTest
final class MysqlServerSoak extends EngineScenarios {
    @Override
    Settings settings() {
        Path programs =
                Path.of(
                        "/var/cache/aplomb-tests/mysql-"
                                + System.getProperty("aplomb.mysql", "8.4"),
                        "bin");
        RequiredTool.built(programs.resolve("mysqld"));
        return new Settings("db", Engine.MYSQL, Map.of())
                .with(Option.PROGRAM_DIRECTORY, programs.toString());
    }

    /** MariaDB reports success instead. */
    @Test
    void killQueryLeavesACommitWaitingForAReplica() throws Exception {
        for (TestNode each : replicas()) {
            each.server().freeze();
        }
        CompletableFuture<Boolean> waiting = waitingInsert(-4);
        try (Session session = primary().administrator()) {
            session.execute(
                    "KILL QUERY "
                            + session.text(
                                    "SELECT id FROM performance_schema.processlist WHERE info LIKE 'INSERT%'"));
        }

        assertThatThrownBy(() -> waiting.get(3, TimeUnit.SECONDS))
                .isInstanceOf(TimeoutException.class);
        for (TestNode each : replicas()) {
            follow(each, true);
        }
        waiting.get();
    }

    @Test
    void aTableThatNeedsTheLaxMode_isAppliedWithoutAClone() throws Exception {
        StrictModeScenario.run(this);
    }

    /** The table makes each clone last long enough for the two to overlap. */
    @Test
    void bothReplicasAreClonedAtOnce() throws Exception {
        try (Session client = primary().client()) {
            client.execute("CREATE TABLE app.large (id SERIAL PRIMARY KEY, content LONGBLOB)");
            for (int i = 0; i < 20; i++) {
                client.execute("INSERT INTO app.large (content) VALUES (REPEAT('x', 10000000))");
            }
        }
        FutureTask<Boolean> other =
                new FutureTask<>(() -> {
                    follow(replicas().getFirst(), true, Member.Request.CLONE);
                    return true;
                });
        Thread.ofPlatform().start(other);

        follow(replicas().getLast(), true, Member.Request.CLONE);

        other.get();
        for (TestNode each : replicas()) {
            awaitValue(each, "SELECT COUNT(*) FROM app.large", "20");
        }
        try (Session client = primary().client()) {
            client.execute("DROP TABLE app.large");
        }
    }

    /** The receiver is likely to stop inside a transaction in one of the rounds. */
    @Test
    void aReplicaIsAttachedAgainUnderLoad() throws Exception {
        AtomicBoolean done = new AtomicBoolean();
        FutureTask<Boolean> load =
                new FutureTask<>(() -> {
                    try (Session client = primary().client()) {
                        client.execute(
                                "CREATE TABLE app.counter (n INT)",
                                "INSERT INTO app.counter VALUES (0)");
                        while (!done.get()) {
                            client.execute("BEGIN");
                            for (int i = 0; i < 20; i++) {
                                client.execute("UPDATE app.counter SET n = n + 1");
                            }
                            client.execute("COMMIT");
                        }
                    }
                    return true;
                });
        Thread.ofVirtual().start(load);
        try {
            for (int round = 0; round < 5; round++) {
                follow(replicas().getFirst(), true);
            }
        } finally {
            done.set(true);
        }
        assertThat(load.get()).isTrue();
    }
}
