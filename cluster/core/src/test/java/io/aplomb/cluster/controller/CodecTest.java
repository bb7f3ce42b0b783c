package io.aplomb.cluster.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.aplomb.cluster.alert.AlertCorrelator;
import io.aplomb.cluster.alert.AlertEvent;
import io.aplomb.cluster.alert.AlertEvent.ActiveResource;
import io.aplomb.cluster.alert.AlertLog;
import io.aplomb.cluster.alert.CorrelationContext;
import io.aplomb.cluster.document.DocumentCommand;
import io.aplomb.cluster.document.Revision;
import io.aplomb.cluster.document.Rollout;
import io.aplomb.cluster.model.Element;
import io.aplomb.testkit.Seeds;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that the codecs round-trip, and that they reject corrupt input. */
class CodecTest {
    private static final OperationRequest REQUEST =
            new OperationRequest(
                    3,
                    4,
                    5,
                    "vip",
                    new AgentName("ocf", "heartbeat", "IPaddr2"),
                    "start",
                    0,
                    20_000,
                    0,
                    new TreeMap<>(Map.of("ip", "10.0.0.1", "CRM_meta_timeout", "20000")),
                    0,
                    "digest");
    private static final OperationResult RESULT =
            new OperationResult(
                    REQUEST, 9, 1, OperationResult.Status.TIMEOUT, "\u00e9t\u00e9", 1, 2, 3, 4);
    private static final Membership MEMBERSHIP =
            new Membership(
                    "name",
                    "id",
                    2,
                    List.of(
                            new Member(
                                    "n1",
                                    1,
                                    "uuid/2",
                                    Member.Kind.VOTER,
                                    List.of("10.0.0.1", "::1"),
                                    5405,
                                    5406),
                            new Member(
                                    "w", 2, "u", Member.Kind.WITNESS, List.of("10.0.0.2"), 1, 2)));
    private static final FencingRecord FENCING =
            new FencingRecord("n1", "reboot", "d", "n2", false, 12, "why");

    private static final Rollout.Change CHANGE =
            new Rollout.Change(
                    "c",
                    new Revision(2, 4, "me", "words", Map.of("n1", "new")),
                    List.of("n1"),
                    true,
                    5);

    static Stream<Command> commands() {
        Element configuration = Cibs.empty(MEMBERSHIP).childOrEmpty("configuration");
        return Stream.of(
                new Command.ReplaceConfiguration(configuration, "0.1", "me", "words", 7),
                new Command.ReplaceConfiguration(configuration, null, "me", "words", 7),
                new Command.ChangeMembership(null, MEMBERSHIP),
                new Command.ChangeMembership(MEMBERSHIP, MEMBERSHIP),
                new Command.BecomeLeader("n1", 5),
                new Command.BecomeLeader("n1", 1, MEMBERSHIP),
                new Command.NodeUp("n1", "inc", Map.of("a", "b"), 4),
                new Command.ResumeSession("n1", 4, "inc"),
                new Command.SetLeaseTerms(
                        "n1",
                        1,
                        0,
                        new LeaseTerms(
                                Set.of(Set.of("a"), Set.of("a", "b")), true, 50, Set.of("r"))),
                new Command.RevokeSession("n1", 4, true),
                new Command.NodeDown("n1", 4, false, "cause", 9, 2),
                new Command.NodeDown("n1", 4, false, "cause", 9),
                new Command.AnnounceVersions("n1", new VersionRange(1, 3)),
                new Command.RequestShutdown("n1", 4),
                new Command.DispatchOperations(5, List.of(new PendingRequest("n1", 4, REQUEST, 8))),
                new Command.RecordResults("n1", 4, 2, List.of(RESULT), 8),
                new Command.ExpireOperation("n1", REQUEST, 8),
                new Command.SetAttribute("n1", "name", null),
                new Command.SetAttribute("n1", "name", "value"),
                new Command.CleanUp(null, "n1", null, true),
                new Command.CleanUp("r", null, "start", false),
                new Command.ClearFailures("r", "n1"),
                new Command.ForgetResource("n1", "r"),
                new Command.RecordFencing(FENCING, 7),
                new Command.BeginFencing("n1", 4),
                new Command.CancelFencing("n1"),
                new Command.BeginFencing("w", 0),
                new Command.SetTicket("t", "granted", "true"),
                new Command.ChangeDocument("mon.cf", new DocumentCommand.Import("n1", "old", 3)),
                new Command.ChangeDocument("mon.cf", new DocumentCommand.SetDeviation("n1", "why")),
                new Command.ChangeDocument("mon.cf", new DocumentCommand.Begin(CHANGE)),
                new Command.ChangeDocument(
                        "mon.cf",
                        new DocumentCommand.Report("c", Rollout.Phase.CHECK, "n1", true, "note")),
                new Command.SetSecret("a", new StoredSecret("cipher", "me", 3), null),
                new Command.SetSecret("a", new StoredSecret("other", "me", 4), "cipher"),
                new Command.RemoveSecret("b"),
                new Command.SetResourceState(
                        "db",
                        new ResourceState(
                                1, ByteString.copyFromUtf8("value"), "n1", true, List.of("n2")),
                        List.of(new AlertEvent.ResourceNotice("db", "n1", "alone", "text"))),
                new Command.AlertsDelivered(Map.of("alert/recipient", 3L)));
    }

    @ParameterizedTest
    @MethodSource("commands")
    void command_roundTrips(Command command) {
        assertThat(CommandCodec.decode(CommandCodec.encode(command))).isEqualTo(command);
        assertThat(CommandCodec.decodeEntry(CommandCodec.encode(command, 99)))
                .isEqualTo(new CommandCodec.Entry(command, 99));
        assertThat(CommandCodec.decodeEntry(CommandCodec.encode(command)).atMs()).isZero();
    }

    @ParameterizedTest
    @MethodSource("commands")
    void command_corrupted_isRejectedOrDecodesToAnother(Command command) {
        byte[] bytes = CommandCodec.encode(command);
        Random random = new Random(1);
        for (int i = 0; i < Seeds.rounds(300); i++) {
            byte[] damaged = Arrays.copyOf(bytes, random.nextInt(bytes.length + 1));
            for (int j = 0; j < 3 && damaged.length > 0; j++) {
                damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            }
            try {
                assertThat(CommandCodec.decode(damaged)).isNotNull();
            } catch (IllegalArgumentException refused) {
                assertThat(refused).hasMessageNotContaining("java.");
            }
        }
    }

    @Test
    void state_roundTrips() {
        ClusterState state = ClusterState.initial(MEMBERSHIP);
        for (Command command : commands().toList()) {
            state = StateMachine.apply(state, command).state();
        }

        assertThat(StateCodec.decode(StateCodec.encode(state))).isEqualTo(state);
    }

    @Test
    void alertLog_roundTrips() {
        AlertLog log = alertLog();
        ClusterState state = ClusterState.initial(MEMBERSHIP).with(log);

        assertThat(log.open()).hasSize(2);
        assertThat(StateCodec.decode(StateCodec.encode(state))).isEqualTo(state);
    }

    /** Returns a state in which every component of version 1 has content. */
    static ClusterState fullState() {
        ClusterState state = ClusterState.initial(MEMBERSHIP);
        for (Command command : commands().filter(each -> each.requiredVersion() == 1).toList()) {
            state = StateMachine.apply(state, command).state();
        }
        Membership reduced = new Membership("name", "id", 2, MEMBERSHIP.members().subList(0, 1));
        return state.with(reduced)
                .with(new ClusterVersion(1, Map.of("n1", new VersionRange(1, 1))))
                .with(alertLog())
                .withBeingFenced("n1", true)
                .withPending(List.of(new PendingRequest("n1", 4, REQUEST, 8)));
    }

    private static AlertLog alertLog() {
        Set<ActiveResource> ran =
                Set.of(new ActiveResource("db", true), new ActiveResource("vip", false));
        CorrelationContext none =
                new ReplicatedCorrelationContext(ClusterState.initial(MEMBERSHIP));
        AlertLog log =
                AlertLog.EMPTY.forRecipients(new TreeSet<>(Set.of("alert", "alert/recipient")));
        for (AlertEvent what :
                List.of(
                        new AlertEvent.NodeChanged("n1", 1, false, false, "why", ran),
                        new AlertEvent.Fenced("n1", "off", "d", "w", false, false, "no", ran),
                        new AlertEvent.OperationFinished(
                                "n1", "vip", "monitor", 5, 7, 0, 0, 9, "gone"),
                        new AlertEvent.OperationFinished("w", "vip", "start", 0, 1, 0, 0, 9, ""),
                        new AlertEvent.AttributeChanged("w", 2, "colour", "\u00e9t\u00e9"),
                        new AlertEvent.OperationFinished("w", "vip", "start", 0, 0, 0, 0, 9, ""),
                        new AlertEvent.NodeChanged("w", 2, true, false, "", Set.of()))) {
            log = AlertCorrelator.record(log, what, 12, none);
        }
        return log.withDelivered(Map.of("alert", 2L));
    }

    @Test
    void invalidBytes_areRejected() {
        assertThatThrownBy(() -> StateCodec.decode(new byte[0]))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
