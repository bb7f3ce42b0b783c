package io.aplomb.platform.plan;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.aplomb.base.net.InternalPort;
import io.aplomb.cluster.model.Element;
import io.aplomb.platform.compile.Artifact;
import io.aplomb.platform.compile.Build;
import io.aplomb.platform.compile.Definition;
import io.aplomb.platform.compile.Instance;
import io.aplomb.platform.compile.LocalFiles;
import io.aplomb.platform.compile.NetworkPolicy;
import io.aplomb.platform.compile.PlatformOperation;
import io.aplomb.platform.compile.Task;
import io.aplomb.platform.model.Account;
import io.aplomb.platform.model.Database;
import io.aplomb.platform.model.LabPart;
import io.aplomb.testkit.RecordedBytes;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Compares the stored forms of the values that the runs share with recorded bytes. */
class RunValueTest {
    private static final Artifact ARTIFACT = new Artifact("web", "app-web", "0a", "copy", true);

    private static <T> void assertPinned(RunValue<T> value, T example) throws IOException {
        RecordedBytes.assertMessagesPinned(
                "platform/core/src/test/resources/io/aplomb/platform/plan/run-%s.hex"
                        .formatted(value.name()),
                List.of(example),
                each -> value.encoder().apply(each).toByteArray(),
                bytes -> {
                    try {
                        return value.decoder().decode(ByteString.copyFrom(bytes));
                    } catch (InvalidProtocolBufferException damaged) {
                        throw new AssertionError(damaged);
                    }
                });
    }

    private static Definition definition(String type) {
        return new Definition(
                "web",
                List.of(
                        Element.of("primitive")
                                .with("id", "web")
                                .with("type", type)
                                .withChild(Element.of("operations"))));
    }

    @Test
    void lock_keepsItsRecordedBytes() throws IOException {
        assertPinned(
                RunValue.LOCK, Optional.of(new LockHolder("id", "apply", "alice@laptop", 1, 2)));
    }

    @Test
    void rollback_keepsItsRecordedBytes() throws IOException {
        NetworkPolicy policy =
                new NetworkPolicy(
                        true,
                        NetworkPolicy.Encryption.ON,
                        Set.of("a"),
                        Set.of("b"),
                        Map.of("n1", List.of(new InternalPort("tcp", 1, 2, List.of("c")))),
                        Set.of("n2"));
        Instance instance = Instance.of(definition("Process"));
        PlatformOperation operation = new PlatformOperation.AddReplica(Database.SET, "n1");
        List<Step> inverses =
                List.of(
                        new Step.Change("timing", new ClusterChange.SetTiming("fast", "default")),
                        new Step.ConfigureNetwork(
                                "network",
                                Optional.of(policy.with(NetworkPolicy.Encryption.OFF)),
                                policy),
                        new Step.Perform(operation),
                        new Step.Forget("forget", operation, Optional.empty()),
                        new Step.Configure("haproxy.cfg", List.of("n1"), "new", "old", false),
                        new Step.Define(
                                "what", Optional.of(definition("Job")), definition("Process")),
                        new Step.Define("what", Optional.empty(), definition("Job")),
                        new Step.Delete("what", definition("Job")),
                        new Step.Start(instance),
                        new Step.Replace(Instance.of(definition("Tomcat")), instance),
                        new Step.Retire(instance));

        assertPinned(
                RunValue.ROLLBACK,
                new Rollback(Journal.EMPTY.with(operation, true), inverses, List.of("stays")));
    }

    @Test
    void backlog_keepsItsRecordedBytes() throws IOException {
        Build build =
                new Build(
                        List.of("n1"),
                        ARTIFACT,
                        new Task("web", "build", Map.of("command", "make")));
        List<Step> steps =
                List.of(
                        new Step.CreateAccount("n1", Account.of("web", false)),
                        new Step.Upload("n1", ARTIFACT),
                        new Step.RunBuild("n1", build));

        assertPinned(RunValue.BACKLOG, Backlog.NONE.with("n1", steps).with("n2", List.of()));
    }

    @Test
    void revisions_keepTheirRecordedBytes() throws IOException {
        LocalFiles files = new LocalFiles(Set.of(ARTIFACT), Map.of("own.vcl", "vcl 4.1;"));

        assertPinned(
                RunValue.REVISIONS,
                new Revisions(
                        List.of(
                                new Revision(
                                        "alice",
                                        1,
                                        "name: a",
                                        files,
                                        Optional.of(Set.of(LabPart.ALERTS))))));
    }

    @Test
    void siteVersion_keepsItsRecordedBytes() throws IOException {
        Origin origin =
                new Origin("bob", "1a", "name: a", new LocalFiles(Set.of(ARTIFACT), Map.of()));

        assertPinned(
                RunValue.SITE_VERSION,
                new SiteVersion(
                        new AppliedFile(
                                "0f",
                                "alice",
                                List.of("pause"),
                                Map.of("web", "2b"),
                                Map.of("web", origin)),
                        "1f",
                        1,
                        "why"));
    }
}
