package io.aplomb.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.cluster.controller.Member;
import io.aplomb.cluster.controller.Membership;
import io.aplomb.testkit.Polling;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SavedMembershipTest {
    @TempDir Path directory;

    private static Membership inGeneration(long generation) {
        Member member = new Member("a", 1, "id", Member.Kind.VOTER, List.of("10.0.0.1"), 1, 2);
        return new Membership("test", "id", generation, List.of(member));
    }

    @Test
    void save_writeFails_theLatestMembershipIsWrittenLater() throws Exception {
        Path state = Files.createFile(directory.resolve("state"));
        NodeFiles files = new NodeFiles(state);
        try (SavedMembership saved = new SavedMembership(files, inGeneration(1))) {
            saved.save(inGeneration(2));
            saved.save(inGeneration(3));
            assertThat(saved.get()).isEqualTo(inGeneration(1));

            Files.delete(state);

            Polling.await("it is saved", () -> saved.get().equals(inGeneration(3)), () -> "");
            assertThat(files.membership()).contains(inGeneration(3));
        }
    }

    @Test
    void save_afterClose_writesNothing() throws Exception {
        NodeFiles files = new NodeFiles(directory);
        SavedMembership saved = new SavedMembership(files, inGeneration(1));
        saved.close();

        saved.save(inGeneration(2));

        assertThat(files.membership()).isEmpty();
    }
}
