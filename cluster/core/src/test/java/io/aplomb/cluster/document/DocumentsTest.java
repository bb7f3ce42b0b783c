package io.aplomb.cluster.document;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the state machine of the documents. The state goes through the codec at every step. */
class DocumentsTest {
    private static final String NAME = "haproxy.cfg";
    private static final List<String> MACHINES = List.of("a", "b", "c");

    private Documents documents = Documents.EMPTY;

    @BeforeEach
    void importFiles() {
        MACHINES.forEach(machine -> apply(new DocumentCommand.Import(machine, "old", 1)));
    }

    @Test
    void rollout_activatesOneMachineAtATime_andCommitsLast() {
        begin(2, "new", MACHINES);
        MACHINES.reversed().forEach(machine -> report(machine, true));
        assertThat(required()).containsExactly("new", "old", "old");
        assertThat(report("b", true)).contains("not awaited");
        report("a", true);
        report("b", true);
        assertThat(required()).containsExactly("new", "new", "new");
        assertThat(document().current().number()).isEqualTo(1);

        report("c", true);

        assertThat(rollout().phase()).isEqualTo(Rollout.Phase.COMMITTED);
        assertThat(document().current().number()).isEqualTo(2);
    }

    @Test
    void failure_atAnyStep_leavesTheOldVersionEverywhere() {
        for (int failing = 0; failing < 2 * MACHINES.size(); failing++) {
            begin(2, "new", MACHINES);
            for (int step = 0; step <= failing; step++) {
                report(rollout().awaited().getFirst(), step < failing);
            }
            assertThat(required()).containsOnly("old");
            assertThat(rollout().awaited())
                    .isEqualTo(MACHINES.subList(0, Math.max(0, failing - 2)));
            rollout().awaited().forEach(machine -> report(machine, true));

            assertThat(rollout().phase()).isEqualTo(Rollout.Phase.ABORTED);
            assertThat(document().history()).hasSize(1);
        }
    }

    @Test
    void machineThatIsAway_getsTheTextOnlyWithTheCommit() {
        begin(2, "new", List.of("a"));
        report("a", true);
        assertThat(required()).containsExactly("new", "old", "old");
        report("a", true);
        assertThat(required()).containsOnly("new");
    }

    @Test
    void silentMachine_isOverdue_whenOfflineOrAfterTheTimeout() {
        begin(2, "new", MACHINES);
        report("a", true);

        assertThat(rollout().overdue(_ -> true, Rollout.STEP_TIMEOUT_MS + 5)).isEmpty();
        assertThat(rollout().overdue("b"::equals, 0))
                .extracting(DocumentCommand.Report::machine)
                .containsExactly("c");
        assertThat(rollout().overdue(_ -> true, Rollout.STEP_TIMEOUT_MS + 6)).hasSize(2);
    }

    @Test
    void begin_onAnOldVersion_duringAnother_orForAStranger_isRefused() {
        assertThat(begin(1, "new", MACHINES)).contains("the current version is 1, not 0");
        assertThat(begin(2, "new", List.of("z"))).contains("have a text");
        assertThat(begin(2, "new", List.of())).contains("online");
        assertThat(begin(2, "new", MACHINES)).isEmpty();
        assertThat(begin(2, "other", MACHINES)).contains("is being changed by anna");
        assertThat(apply(new DocumentCommand.Import("a", "edited", 1))).contains("being changed");
    }

    @Test
    void history_isBounded_byCountAndBySize() {
        for (int i = 0; i < 120; i++) {
            apply(new DocumentCommand.Import("a", "text " + i, i));
        }
        assertThat(document().history()).hasSize(VersionedDocument.MAX_VERSIONS);
        for (int i = 0; i < 6; i++) {
            String text = String.valueOf(i).repeat(VersionedDocument.MAX_HISTORY_CHARS / 3);
            apply(new DocumentCommand.Import("a", text, i));
        }
        assertThat(document().history().stream().map(Revision::number))
                .containsExactly(125, 126, 127);
        assertThat(document().required("b")).contains("old");
    }

    private String begin(int number, String text, List<String> online) {
        Map<String, String> texts = new HashMap<>();
        MACHINES.forEach(machine -> texts.put(machine, text));
        Revision revision = new Revision(number, 7, "anna", "why", texts);
        return apply(
                new DocumentCommand.Begin(new Rollout.Change("id", revision, online, false, 5)));
    }

    private String report(String machine, boolean succeeded) {
        return apply(rollout().report(machine, succeeded, ""));
    }

    /** Returns the reason for a refusal, or an empty string. */
    private String apply(DocumentCommand command) {
        switch (documents.apply(NAME, DocumentCodec.decodeCommand(DocumentCodec.encode(command)))) {
            case Documents.Result.Accepted(Documents next) -> {
                documents = DocumentCodec.decode(DocumentCodec.encode(next));
                assertThat(documents).isEqualTo(next);
                return "";
            }
            case Documents.Result.Refused(String reason) -> {
                return reason;
            }
        }
    }

    private List<String> required() {
        return MACHINES.stream().map(each -> document().required(each).orElseThrow()).toList();
    }

    private VersionedDocument document() {
        return documents.find(NAME).orElseThrow();
    }

    private Rollout rollout() {
        return Objects.requireNonNull(document().rollout());
    }
}
