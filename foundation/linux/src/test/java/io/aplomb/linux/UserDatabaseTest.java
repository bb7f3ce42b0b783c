package io.aplomb.linux;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class UserDatabaseTest {

    @Test
    void users_areThoseOfThisMachine() throws Exception {
        List<String> lines = Files.readAllLines(Path.of("/etc/passwd"));
        assertThat(lines).isNotEmpty();
        for (String line : lines) {
            String[] fields = line.split(":");
            var wanted =
                    new UserDatabase.User(
                            fields[0],
                            Integer.parseInt(fields[2]),
                            Integer.parseInt(fields[3]),
                            fields[5],
                            fields[6]);
            assertThat(UserDatabase.user(fields[0])).as(line).hasValue(wanted);
        }
        assertThat(UserDatabase.user("no such user")).isEmpty();
    }

    @Test
    void groups_areThoseOfThisMachine() throws Exception {
        for (String line : Files.readAllLines(Path.of("/etc/group"))) {
            String[] fields = line.split(":");
            assertThat(UserDatabase.group(fields[0]))
                    .as(line)
                    .hasValue(Integer.parseInt(fields[2]));
        }
        assertThat(UserDatabase.group("no such group")).isEmpty();
    }
}
