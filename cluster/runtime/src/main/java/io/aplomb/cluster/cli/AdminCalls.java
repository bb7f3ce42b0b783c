package io.aplomb.cluster.cli;

import io.aplomb.api.admin.Outcome;
import io.aplomb.host.rpc.Caller;
import io.aplomb.host.rpc.Json;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Calls of a capability's administrative interface from another process. A call uses the connection
 * of the capability's program, so it reports its progress, can ask questions, and is interrupted if
 * the caller ends. Thread-safe.
 *
 * <p>The methods of such an interface have distinct names, and declare {@link CommandFailure} and
 * {@link IOException}. Their parameters and results are strings, collections of strings, or records
 * that {@link Json} can write.
 */
public final class AdminCalls {
    private static final String CALL = "--call";

    private AdminCalls() {}

    /** The connection to a program in the daemon. */
    public interface Channel {
        /** Runs the program, whose name is the first argument, and returns its standard output. */
        String run(List<String> arguments) throws IOException;
    }

    /**
     * The last line of the output.
     *
     * @param result the result as JSON; empty if the method has none, or has failed
     * @param failure the lines of a {@link CommandFailure}
     */
    record Reply(String result, Optional<List<String>> failure) {}

    /** Returns an implementation of an interface that calls the daemon's. */
    public static <A> A client(Class<A> type, String program, Channel channel) {
        return type.cast(
                Proxy.newProxyInstance(
                        type.getClassLoader(),
                        new Class<?>[] {type},
                        (_, method, values) ->
                                method.getDeclaringClass() == Object.class
                                        ? method.invoke(channel, values)
                                        : send(
                                                channel,
                                                program,
                                                method,
                                                values == null ? List.of() : List.of(values))));
    }

    private static @Nullable Object send(
            Channel channel, String program, Method method, List<Object> values)
            throws CommandFailure, IOException {
        List<String> arguments = new ArrayList<>(List.of(program, CALL, method.getName()));
        values.forEach(each -> arguments.add(Json.write(each)));
        String output = channel.run(arguments).stripTrailing();
        Reply reply = Json.read(output.substring(output.lastIndexOf('\n') + 1), Reply.class);
        if (reply.failure().isPresent()) {
            throw new CommandFailure(1, reply.failure().get());
        }
        return method.getReturnType() == void.class
                ? null
                : Json.read(reply.result(), method.getReturnType());
    }

    /** Returns whether a {@link #client} has sent the arguments of a program. */
    public static boolean isCall(ToolCall call) {
        return call.arguments().size() > 1 && call.arguments().getFirst().equals(CALL);
    }

    /** Answers a {@link #client} from an implementation, and returns the exit code. */
    public static <A> int serve(ToolCall call, Class<A> type, A admin) throws InterruptedException {
        return serve(call.caller(), call.arguments(), type, admin);
    }

    /**
     * Answers a {@link #client}, given the arguments after the program's name, and returns the exit
     * code.
     */
    public static <A> int serve(Caller caller, List<String> arguments, Class<A> type, A admin)
            throws InterruptedException {
        Reply reply;
        try {
            reply =
                    new Reply(
                            invoke(
                                    type,
                                    admin,
                                    arguments.get(1),
                                    arguments.stream().skip(2).toList()),
                            Optional.empty());
        } catch (CommandFailure failed) {
            reply = new Reply("", Optional.of(failed.lines()));
        } catch (IOException failed) {
            reply =
                    new Reply(
                            "",
                            Optional.of(
                                    CommandFailure.because(String.valueOf(failed.getMessage()))
                                            .lines()));
        }
        caller.out().print("\n" + Json.write(reply) + "\n");
        return 0;
    }

    private static <A> String invoke(Class<A> type, A admin, String name, List<String> texts)
            throws CommandFailure, IOException, InterruptedException {
        Method method =
                Stream.of(type.getMethods())
                        .filter(
                                each ->
                                        each.getName().equals(name)
                                                && each.getParameterCount() == texts.size())
                        .findFirst()
                        .orElseThrow(
                                () ->
                                        new IOException(
                                                "unknown request '%s'; the daemon runs another version"
                                                        .formatted(name)));
        Object[] values = new Object[texts.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = Json.read(texts.get(i), method.getParameterTypes()[i]);
        }
        try {
            Object result = method.invoke(admin, values);
            return result == null ? "" : Json.write(result);
        } catch (InvocationTargetException thrown) {
            switch (thrown.getCause()) {
                case CommandFailure failed -> throw failed;
                case IOException failed -> throw failed;
                case InterruptedException interrupted -> throw interrupted;
                case null, default -> throw new IllegalStateException(thrown.getCause());
            }
        } catch (IllegalAccessException hidden) {
            throw new IllegalStateException(hidden);
        }
    }

    /** Returns an outcome, or fails with its reason if it is a conflict. */
    public static Outcome withoutConflict(Outcome outcome) throws CommandFailure {
        if (outcome.isConflict()) {
            throw CommandFailure.because(outcome.message());
        }
        return outcome;
    }
}
