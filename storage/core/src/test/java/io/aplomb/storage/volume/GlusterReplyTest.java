package io.aplomb.storage.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Tests the parser on outputs of GlusterFS 10.3. */
class GlusterReplyTest {
    static GlusterReply reply(String name) throws IOException {
        try (InputStream in = GlusterReplyTest.class.getResourceAsStream(name + ".xml")) {
            return GlusterReply.parse(new String(in.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    @Test
    void volumes_withAndWithoutArbiter_areRead() throws IOException {
        Map<String, Definition> volumes = reply("info").volumes();
        Definition three = Objects.requireNonNull(volumes.get("v"));
        Definition two = Objects.requireNonNull(volumes.get("w"));
        assertThat(three.bricks()).extracting(Brick::arbiter).containsExactly(false, false, true);
        assertThat(three.options()).containsEntry("network.ping-timeout", "5");
        assertThat(two.sets().getFirst())
                .extracting(Brick::name)
                .containsExactly("n1:/srv/w", "n2:/srv/w");
    }

    @Test
    void conflicts_fileCreatedOnBothSides_replacesItsDirectory() throws IOException {
        assertThat(Conflict.find(reply("heal").healEntries(), reply("split").healEntries()))
                .extracting(Conflict::path)
                .containsExactly("/d/a <&b", "/d/new", "/meta");
    }

    @Test
    void healEntries_brickDown_areThoseOfTheOther() throws IOException {
        assertThat(reply("heal-down").healEntries())
                .hasSize(6)
                .allMatch(each -> each.brick().equals("n1:/srv/w"));
    }

    @Test
    void rebalance_completedEverywhere_isComplete() throws IOException {
        assertThat(reply("rebalance").rebalance())
                .isEqualTo(new GlusterReply.Rebalance(false, true, 0, 0, 0, 0, 0));
    }

    @Test
    void parse_failure_throwsGlustersMessage() {
        String refusal =
                "<?xml version=\"1.0\"?><cliOutput><opRet>-1</opRet><opErrstr>Volume does not exist</opErrstr></cliOutput>";
        assertThatThrownBy(() -> GlusterReply.parse(refusal))
                .hasMessage("gluster: Volume does not exist");
        assertThatThrownBy(() -> GlusterReply.parse("Connection failed.\n"))
                .hasMessage("gluster: Connection failed.");
    }
}
