package io.aplomb.cluster.node;

import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.controller.Command;
import io.aplomb.cluster.controller.Reply;
import io.aplomb.cluster.controller.ResourceState;
import io.aplomb.cluster.model.Element;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Access to the {@link ResourceState}s of built-in agents. Thread-safe. */
public final class ResourceStates {

    /** Longer than the store needs to elect a leader, after which it fails the command itself. */
    private static final Duration COMMIT_LIMIT = Duration.ofSeconds(30);

    private ResourceStates() {}

    /** Returns the names of the cloned resources of type {@code aplomb:TYPE} that have a state. */
    public static List<String> names(ClusterState state, String type) {
        return configured(state, type).stream()
                .filter(state.resourceStates()::containsKey)
                .toList();
    }

    /** Returns the names of the cloned resources of type {@code aplomb:TYPE}. */
    public static List<String> configured(ClusterState state, String type) {
        return state.configuration().childOrEmpty("resources").children().stream()
                .flatMap(clone -> clone.children("primitive").stream())
                .filter(each -> "aplomb".equals(each.attribute("class")))
                .filter(each -> type.equals(each.attribute("type")))
                .map(Element::id)
                .toList();
    }

    /**
     * Submits a command, such as a compare-and-set, and waits for the reply.
     *
     * @throws IOException if the outcome is unknown
     */
    public static Reply submit(ClusterNode node, Command command)
            throws IOException, InterruptedException {
        try {
            return node.submit(command).get(COMMIT_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException failed) {
            throw new IOException(
                    Objects.requireNonNullElse(failed.getCause(), failed).getMessage(), failed);
        } catch (TimeoutException late) {
            throw new IOException("the cluster did not respond in time", late);
        }
    }
}
