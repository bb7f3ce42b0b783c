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
import java.util.concurrent.CompletableFuture;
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
                .filter(name -> state.resourceStates().containsKey(ResourceState.key(type, name)))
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
        return await(node.submit(command));
    }

    /** Returns a state that includes every earlier commit, which requires a quorum. */
    public static ClusterState latest(ClusterNode node) throws IOException, InterruptedException {
        return await(node.currentState());
    }

    private static <T> T await(CompletableFuture<T> result)
            throws IOException, InterruptedException {
        try {
            return result.get(COMMIT_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException failed) {
            throw new IOException(
                    Objects.requireNonNullElse(failed.getCause(), failed).getMessage(), failed);
        } catch (TimeoutException late) {
            throw new IOException("the cluster did not respond in time", late);
        }
    }
}
