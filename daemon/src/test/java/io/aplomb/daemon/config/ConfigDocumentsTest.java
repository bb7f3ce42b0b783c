package io.aplomb.daemon.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.console.backend.Platform.Document;
import io.aplomb.console.backend.Platform.DocumentName;
import io.aplomb.console.backend.Platform.Version;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests changes across three machines, two of them behind a connection that can fail. */
class ConfigDocumentsTest {
    static final String OLD = "old\n";
    static final String NEW = "new\n";
    static final String NAME = "haproxy.cfg";

    @TempDir private Path directory;

    private final List<FakeMachine> fakes = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private Instant now = Instant.ofEpochSecond(1_800_000_000);
    private final InstantSource clock = () -> now;

    @BeforeEach
    void machines() throws IOException {
        for (String name : List.of("lb1", "lb2", "lb3")) {
            fakes.add(new FakeMachine(name, directory.resolve(name), clock));
        }
    }

    @Test
    void documents_areThoseOfAllThatAnswer() throws IOException {
        fakes.get(1).answersLeft = 0;
        assertThat(documents().documents())
                .extracting(Document::name)
                .containsExactly(new DocumentName("lb1", NAME), new DocumentName("lb3", NAME));
        assertThat(warnings).singleElement().asString().contains("lb2", "cable");
    }

    @Test
    void change_isInForceEverywhere() throws IOException {
        assertThat(apply(1, NEW)).isEqualTo(new ActionOutcome(true, "In force on lb1, lb2, lb3."));
        for (FakeMachine fake : fakes) {
            assertThat(fake.running).isEqualTo(NEW);
            List<Version> versions = documents().versions(new DocumentName(fake.name, NAME));
            assertThat(versions).hasSize(2);
            assertThat(versions.getFirst().author()).isEqualTo("anna");
        }
    }

    @Test
    void textThatOneMachineRefuses_changesNone() throws IOException {
        fakes.get(2).refuses = true;
        ActionOutcome outcome = apply(1, NEW);
        assertThat(outcome.done()).isFalse();
        assertThat(outcome.text())
                .isEqualTo("Nothing was changed. lb3 refuses it:\nhaproxy.cfg:1:1: error: bad");
        assertThat(fakes).allSatisfy(fake -> assertThat(fake.reloads).isZero());
    }

    @Test
    void reloadThatFailsOnTheLastMachine_rollsAllBack() throws IOException {
        fakes.get(2).portTaken = true;
        ActionOutcome outcome = apply(1, NEW);
        assertThat(outcome.done()).isFalse();
        assertThat(outcome.text()).contains("Nothing was changed. lb3: ", "port 80 is taken");
        assertOld();
    }

    @Test
    void otherTextElsewhere_isNotReplacedUnseen() throws IOException {
        var _ = Files.writeString(fakes.get(1).file, "by hand\n");
        ActionOutcome outcome = apply(1, NEW);
        assertThat(outcome.done()).isFalse();
        assertThat(outcome.text()).contains("lb2: it has another text than lb1 had");
        assertThat(fakes.getFirst().reloads).isZero();

        assertThat(apply(ConfigChange.ANY_VERSION, NEW).done()).isTrue();
        assertThat(documents().text(new DocumentName("lb2", NAME), Optional.of(1)))
                .isEqualTo("by hand\n");
    }

    @Test
    void staleBaseVersion_errorNamesTheAuthor() throws IOException {
        assertThat(apply(1, "by a colleague\n").done()).isTrue();
        ActionOutcome outcome = apply(1, NEW);
        assertThat(outcome.done()).isFalse();
        assertThat(outcome.text()).contains("version 2 by anna is in force, not 1");
    }

    @Test
    void unknownNames_errorListsTheValidOnes() {
        assertThatThrownBy(() -> documents().text(new DocumentName("lb9", NAME), Optional.empty()))
                .hasMessage("there is no machine 'lb9'; there are: lb1, lb2, lb3");
        assertThatThrownBy(() -> documents().text(new DocumentName("lb2", "x"), Optional.empty()))
                .hasMessage("no process on lb2 runs with 'x'; there are: haproxy.cfg");
    }

    /** The connection fails at every point before the commit, which is the last step. */
    @Test
    void connectionFailingAtAnyStep_leavesAllWithTheSameTextAfterAMinute() throws IOException {
        int answers = 0;
        while (true) {
            machinesAgain();
            fakes.get(2).answersLeft = answers++;
            ActionOutcome outcome = apply(1, NEW);
            fakes.get(2).answersLeft = Integer.MAX_VALUE;
            if (outcome.done()) {
                break;
            }
            now = now.plus(FileDocument.TIME_TO_CONFIRM);
            fakes.forEach(fake -> fake.delayedTasks.forEach(Runnable::run));
            if (outcome.text().contains("while the others have it")) {
                assertThat(outcome.text()).contains("lb3 no longer responds");
                assertThat(fakes.get(2).running).isEqualTo(OLD);
            } else {
                assertOld();
            }
        }
        assertThat(answers).isGreaterThan(4);
    }

    private void machinesAgain() throws IOException {
        fakes.clear();
        directory = Files.createTempDirectory(directory, "again");
        machines();
    }

    private void assertOld() throws IOException {
        for (FakeMachine fake : fakes) {
            assertThat(fake.running).as(fake.name).isEqualTo(OLD);
            assertThat(fake.file).hasContent(OLD);
            assertThat(documents().versions(new DocumentName(fake.name, NAME))).hasSize(1);
        }
    }

    private ActionOutcome apply(int seen, String text) throws IOException {
        return documents()
                .apply(
                        fakes.stream().map(fake -> new DocumentName(fake.name, NAME)).toList(),
                        seen,
                        text,
                        "anna",
                        "");
    }

    private ConfigDocuments documents() {
        return new ConfigDocuments(
                () -> fakes.stream().map(FakeMachine::machine).toList(),
                warnings::add,
                clock::millis);
    }
}
