package io.aplomb.host.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.api.platform.Action;
import io.aplomb.api.platform.Action.NodeVerb;
import io.aplomb.api.platform.Action.ResourceVerb;
import io.aplomb.api.platform.Action.ServerVerb;
import io.aplomb.api.platform.PlatformSnapshot;
import io.aplomb.host.rpc.Json;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PlatformJsonTest {

    @Test
    void action_writtenAndRead_isTheSame() throws IOException {
        List<Action> actions =
                List.of(
                        new Action.OfNode("n1", NodeVerb.STANDBY),
                        new Action.OfResource("web", ResourceVerb.MOVE, Optional.of("n2")),
                        new Action.OfResource("web", ResourceVerb.CLEAR, Optional.empty()),
                        new Action.OfServer(Optional.empty(), "app", "s1", ServerVerb.DRAIN),
                        new Action.Membership(
                                Optional.empty(),
                                "app",
                                Action.MembershipVerb.DELETE_SERVER,
                                List.of("s1")),
                        new Action.Weight(Optional.of("lb1"), "app", "s1", 7),
                        new Action.HandOver("VI_1"),
                        new Action.OrderCertificates("n1"),
                        new Action.OfMonitor("web", "http", Action.MonitorVerb.TEST));

        for (Action action : actions) {
            assertThat(Json.read(Json.write(action), Action.class)).isEqualTo(action);
        }
    }

    @Test
    void snapshot_withoutCluster_hasNullCluster() throws IOException {
        PlatformSnapshot snapshot = new PlatformSnapshot(5, "n1", "n1", null, List.of());

        String json = Json.write(snapshot);

        assertThat(json)
                .isEqualTo(
                        "{\"atMs\":5,\"name\":\"n1\",\"self\":\"n1\",\"cluster\":null,\"machines\":[]}");
        assertThat(Json.read(json, PlatformSnapshot.class)).isEqualTo(snapshot);
    }

    @Test
    void read_jsonOfAnotherVersion_isRefused() {
        for (String invalid : List.of("", "{", "[]", "{\"atMs\":1}", "<html>")) {
            assertThatThrownBy(() -> Json.read(invalid, PlatformSnapshot.class))
                    .as(invalid)
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining(PlatformSnapshot.class.getSimpleName());
        }
        assertThatThrownBy(() -> Json.read("{\"kind\":\"Fly\"}", Action.class))
                .hasMessageContaining("Fly");
    }
}
