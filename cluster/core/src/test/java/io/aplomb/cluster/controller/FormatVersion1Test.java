package io.aplomb.cluster.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.ProjectDirectory;
import io.aplomb.testkit.RecordedBytes;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/**
 * Pins the bytes of cluster version 1. Each line of a golden file has a type's name and a value in
 * hexadecimal. {@code APLOMB_GOLDEN_RECORD=true} rewrites the files, which is allowed only until
 * that version is released (docs/internals/formats.md).
 */
class FormatVersion1Test {
    private static final Path GOLDEN =
            ProjectDirectory.root()
                    .resolve(
                            "cluster/core/src/test/resources/io/aplomb/cluster/controller/version-1");
    private static final List<String> ADDED_LATER =
            List.of("documents", "routes", "secrets", "resourceStates");
    private static final long SUBMITTED_MS = 1_800_000_000_000L;

    @Test
    void entries_keepTheirBytes() throws IOException {
        List<Command> commands = CodecTest.commands().toList();

        assertCovers(commands, Command.class);
        assertPinned(
                "entries.hex",
                commands.stream().filter(command -> command.requiredVersion() == 1).toList(),
                command -> CommandCodec.encode(command, SUBMITTED_MS),
                CommandCodec::decode);
    }

    @Test
    void replies_keepTheirBytes() throws IOException {
        List<Reply> replies = List.of(new Reply.Accepted("0.7"), new Reply.Refused("why"));

        assertCovers(replies, Reply.class);
        assertPinned("replies.hex", replies, CommandCodec::encode, CommandCodec::decodeReply);
    }

    /** The state results from the sample commands, so this also pins what they do. */
    @Test
    void snapshot_keepsItsBytes() throws IOException, ReflectiveOperationException {
        ClusterState state = CodecTest.fullState();
        for (RecordComponent part : ClusterState.class.getRecordComponents()) {
            if (!ADDED_LATER.contains(part.getName())) {
                assertThat(String.valueOf(part.getAccessor().invoke(state)))
                        .as(part.getName())
                        .isNotIn("", "0", "[]", "{}");
            }
        }
        assertPinned("snapshot.hex", List.of(state), StateCodec::encode, StateCodec::decode);
    }

    @Test
    void nodeMessages_keepTheirBytes() throws IOException {
        List<NodeMessage> messages =
                List.of(
                        new NodeMessage.RevocationAck("n1", 4, 2, -30),
                        new NodeMessage.Generation(3, true, 6, true));

        assertCovers(messages, NodeMessage.class);
        assertPinned("messages.hex", messages, NodeMessage::encode, NodeMessage::decode);
    }

    static void assertCovers(List<?> samples, Class<?> sealed) {
        assertThat(samples.stream().<Class<?>>map(Object::getClass))
                .as("every kind needs a sample")
                .contains(sealed.getPermittedSubclasses());
    }

    static <T> void assertPinned(
            String name,
            List<T> samples,
            Function<T, byte[]> encoder,
            RecordedBytes.Decoder decoder)
            throws IOException {
        RecordedBytes.assertPinned(GOLDEN.resolve(name), samples, encoder, decoder);
    }
}
