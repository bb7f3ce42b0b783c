package io.aplomb.daemon.platform;

import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.cluster.cli.AdminChannel;
import io.aplomb.cluster.cli.CommandFailure;
import io.aplomb.daemon.platform.NodeClient.PcsCommand;
import io.aplomb.databases.admin.DatabaseAdmin;
import io.aplomb.databases.admin.DatabaseAdminClient;
import io.aplomb.databases.failover.Change;
import io.aplomb.host.control.BufferingCaller;
import io.aplomb.host.control.BufferingCaller.CommandResult;
import io.aplomb.host.rpc.CallFailedException;
import io.aplomb.host.rpc.Json;
import io.aplomb.host.rpc.Operation;
import io.aplomb.host.rpc.Transport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The switchover of a database that a console asks for. A witness cannot carry it out, so the
 * request can pass between machines. Thread-safe.
 *
 * <p>Release 1.0.0-rc1 sends and expects it as a {@link NodeClient#RUN_PCS} with the arguments
 * {@code db --call switchOver SET CHANGE}. Both directions serve rolling upgrades from it.
 *
 * @param socket the admin socket of this machine's daemon
 */
public record Switchovers(Path socket) {
    /** The request that a node move the primary of a set. */
    public static final Operation<Request, Result> OPERATION =
            new Operation<>("machines.switchover", Request.class, Result.class);

    private static final List<String> RC1_COMMAND = List.of("db", "--call", "switchOver");

    /** A switchover, and the user name to record in the history. */
    public record Request(String set, Change.Switchover change, String author) {}

    /** The progress that a switchover has reported, and the lines of its failure. */
    public record Result(String progress, Optional<List<String>> failure) {}

    /** The last line of the output in release 1.0.0-rc1. */
    private record Rc1Reply(String result, Optional<List<String>> failure) {}

    /** Has a node move the primary of a set to the target, and waits until that serves. */
    static ActionOutcome request(
            Transport daemons, String node, String set, String target, String author)
            throws IOException {
        Change.Switchover change =
                new Change.Switchover(target, DatabaseAdmin.DRAIN.toMillis(), false);
        Result result = send(daemons, node, new Request(set, change, author));
        if (result.failure().isPresent()) {
            return new ActionOutcome(false, new CommandFailure(1, result.failure().get()).reason());
        }
        Stream<String> last = Stream.of("%s is the primary of %s".formatted(target, set));
        return new ActionOutcome(
                true,
                Stream.concat(result.progress().lines(), last).collect(Collectors.joining("\n")));
    }

    private static Result send(Transport daemons, String node, Request request) throws IOException {
        try {
            return daemons.call(node, OPERATION, request);
        } catch (CallFailedException failed) {
            if (failed.code() != CallFailedException.Code.UNSUPPORTED) {
                throw failed;
            }
        }
        Stream<String> values = Stream.of(Json.write(request.set()), Json.write(request.change()));
        List<String> arguments = Stream.concat(RC1_COMMAND.stream(), values).toList();
        CommandResult result =
                daemons.call(node, NodeClient.RUN_PCS, new PcsCommand(arguments, request.author()));
        String output = result.output().stripTrailing();
        Rc1Reply reply = Json.read(output.substring(output.lastIndexOf('\n') + 1), Rc1Reply.class);
        return new Result(result.errors(), reply.failure());
    }

    /** Carries out a request on this machine. */
    public Result handle(Request request) throws IOException {
        BufferingCaller caller = BufferingCaller.of(Map.of("USER", request.author()));
        try {
            new DatabaseAdminClient(new AdminChannel(socket, caller))
                    .switchOver(request.set(), request.change());
            return new Result(caller.errors(), Optional.empty());
        } catch (CommandFailure refused) {
            return new Result(caller.errors(), Optional.of(refused.lines()));
        }
    }

    /** Returns whether a command is a request of release 1.0.0-rc1. */
    public static boolean isFromRc1(PcsCommand command) {
        List<String> arguments = command.arguments();
        return arguments.size() == RC1_COMMAND.size() + 2
                && arguments.subList(0, RC1_COMMAND.size()).equals(RC1_COMMAND);
    }

    /** Carries out a request that {@link #isFromRc1}. */
    public CommandResult handleRc1(PcsCommand command) throws IOException {
        String set = Json.read(command.arguments().get(RC1_COMMAND.size()), String.class);
        Change.Switchover change =
                Json.read(command.arguments().getLast(), Change.Switchover.class);
        Result result = handle(new Request(set, change, command.author()));
        return new CommandResult(
                0, Json.write(new Rc1Reply("", result.failure())), result.progress());
    }
}
