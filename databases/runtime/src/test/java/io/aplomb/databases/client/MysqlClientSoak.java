package io.aplomb.databases.client;

import io.aplomb.databases.model.Engine;
import io.aplomb.testkit.SystemTest;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the tests of the client programs with MySQL and Galera. */
@SystemTest
final class MysqlClientSoak {
    @Test
    void shellAndDump_workAsTheOwner_andWithoutPrivileges(@TempDir Path directory)
            throws Exception {
        ClientTest.check(Engine.MYSQL, directory);
    }

    @ParameterizedTest
    @EnumSource(names = {"MYSQL", "GALERA"})
    void import_replacesAllOrNothing_onThePrimaryAndTheReplica(
            Engine engine, @TempDir Path directory) throws Exception {
        ImportScenario.run(engine, directory);
    }

    @ParameterizedTest
    @EnumSource(names = {"MYSQL", "GALERA"})
    void workload_namesTheSlowAndTheFrequentStatement_andWhoBlocksWhom(
            Engine engine, @TempDir Path directory) throws Exception {
        WorkloadTest.check(engine, directory);
    }
}
