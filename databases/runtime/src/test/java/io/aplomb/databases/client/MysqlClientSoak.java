package io.aplomb.databases.client;

import io.aplomb.databases.model.Engine;
import io.aplomb.testkit.SystemTest;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the tests of the client programs with MySQL. */
@SystemTest
final class MysqlClientSoak {
    @Test
    void shellAndDump_workAsTheOwner_andWithoutPrivileges(@TempDir Path directory)
            throws Exception {
        ClientTest.check(Engine.MYSQL, directory);
    }
}
