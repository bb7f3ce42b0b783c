package io.aplomb.daemon.capability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.aplomb.cluster.controller.Command;
import io.aplomb.cluster.controller.Member;
import io.aplomb.cluster.controller.Membership;
import io.aplomb.cluster.controller.VersionRange;
import io.aplomb.cluster.join.KnownHosts;
import io.aplomb.cluster.pki.HostIdentity;
import io.aplomb.daemon.machine.FakeNode;
import io.aplomb.sites.node.Sites;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FingerprintServiceTest {
    @TempDir private Path first;
    @TempDir private Path second;
    private final FakeNode node = new FakeNode();
    private FingerprintService service;
    private FingerprintService other;
    private KnownHosts known;

    @BeforeEach
    void publishTheFingerprintOfNode2() throws Exception {
        service = new FingerprintService(first, new Sites(first));
        known = new KnownHosts(first);
        known.add("node2", "other");
        node.apply(new Command.AnnounceVersions("node1", VersionRange.SUPPORTED));
        node.apply(new Command.AnnounceVersions("node2", VersionRange.SUPPORTED));
        node.setSelf("node2");
        other = new FingerprintService(second, new Sites(second));
        other.exchange(node);
        node.setSelf("node1");
    }

    private Map<String, String> published() throws Exception {
        return Map.of("node2", HostIdentity.of(second).fingerprint());
    }

    @Test
    void exchange_outdatedFingerprint_isReplaced() throws Exception {
        service.exchange(node);

        assertThat(known.all()).isEqualTo(published());
    }

    @Test
    void exchange_afterAMemberHasANewKey_replacesItsFingerprint() throws Exception {
        service.exchange(node);
        HostIdentity.renew(second);
        node.setSelf("node2");
        other.exchange(node);
        node.setSelf("node1");

        service.exchange(node);

        assertThat(known.all()).isEqualTo(published());
    }

    @Test
    void exchange_afterAFailure_storesTheFingerprint() throws Exception {
        Path file = first.resolve("known-hosts");
        Files.delete(file);
        Files.createDirectory(file);
        assertThatIOException().isThrownBy(() -> service.exchange(node));
        Files.delete(file);

        service.exchange(node);

        assertThat(known.all()).isEqualTo(published());
    }

    @Test
    void exchange_repeated_commitsNothing_andKeepsTheFingerprintOfASuccessor() throws Exception {
        service.exchange(node);
        known.add("node2", "successor");

        service.exchange(node);

        assertThat(node.submitted()).hasSize(2);
        assertThat(known.fingerprint("node2")).contains("successor");
    }

    @Test
    void exchange_memberIsOffline_storesNothing() throws Exception {
        node.apply(new Command.NodeDown("node2", node.state().sessionNumber("node2"), true, "", 0));

        service.exchange(node);

        assertThat(known.fingerprint("node2")).contains("other");
    }

    @Test
    void exchange_valueOfAnEarlierMachine_isIgnored() throws Exception {
        Membership before = node.state().membership();
        Member successor =
                new Member(
                        "node2", 2, "new-id", Member.Kind.VOTER, List.of("10.0.0.2"), 5405, 5406);
        List<Member> members = List.of(before.members().getFirst(), successor);
        node.apply(
                new Command.ChangeMembership(
                        before, new Membership(before.cluster(), before.id(), 1, members)));
        node.apply(new Command.NodeUp("node2", "c", Map.of(), 0));
        assertThat(node.state().membership().find("node2")).contains(successor);
        assertThat(node.state().isUp("node2")).isTrue();

        service.exchange(node);

        assertThat(known.fingerprint("node2")).contains("other");
    }
}
