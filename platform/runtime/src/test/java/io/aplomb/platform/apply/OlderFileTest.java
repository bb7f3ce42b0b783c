package io.aplomb.platform.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the confirmation for a file that would undo the change of another author. */
class OlderFileTest {
    private static final String COLLEAGUES =
            FakePlatform.FILE.replace("./server", "./server, environment: {A: b}");

    private FakePlatform platform;

    @BeforeEach
    void letAColleagueChangeTheFile(@TempDir Path directory) throws Exception {
        platform = new FakePlatform(directory);
        platform.cluster.author = "bob@office";
        platform.release("two");
        platform.apply(COLLEAGUES);
        platform.cluster.author = "alice@laptop";
    }

    @Test
    void olderFile_namesTheChange_alsoIfItHasAnEditOfItsOwn() throws Exception {
        platform.release("");
        String edited = FakePlatform.FILE + "timing: fast";

        assertThatThrownBy(() -> platform.apply(edited))
                .hasMessageContainingAll(
                        "undoes what bob@office:",
                        "(applications.web.environment.A, the content of web)",
                        "--confirm undo");
        assertThat(platform.cluster.log).isEmpty();

        platform.confirmed.add("undo");
        assertThat(platform.apply(edited)).isNotEmpty();
    }

    @Test
    void editedRelease_mayLackTheChangeOfAnotherAuthor_whichANoteNames() throws Exception {
        platform.release("one, edited");
        platform.apply(COLLEAGUES);
        assertThat(platform.printed.getLast())
                .startsWith("Note: the file replaces what bob@office:")
                .contains("(the content of web)");

        platform.release("one, edited again");
        platform.apply(COLLEAGUES);
        assertThat(platform.printed).noneMatch(line -> line.startsWith("Note"));
    }

    @Test
    void newerFile_andTheReturnFromOnesOwnChange_needNoConfirmation() throws Exception {
        assertThat(platform.apply(COLLEAGUES.replace("A: b", "A: c"))).isNotEmpty();
        assertThat(platform.apply(COLLEAGUES)).isNotEmpty();
    }
}
