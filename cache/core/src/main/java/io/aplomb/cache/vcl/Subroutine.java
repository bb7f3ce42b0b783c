package io.aplomb.cache.vcl;

import io.aplomb.base.Diagnostics;
import io.aplomb.cache.vcl.syntax.Token;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A subroutine during compilation. What a subroutine may do depends on the built-in subroutines
 * that call it, so its restrictions are collected first and checked when all calls are known.
 */
final class Subroutine {
    /** Bounds the recursion of the interpreter, which runs on an event loop. */
    private static final int MAX_CALL_DEPTH = 40;

    private record Restriction(Token at, Set<Hook> scope, String message) {}

    private record Call(Token at, Subroutine callee) {}

    private final Token name;
    private final List<Instruction> parts = new ArrayList<>();
    private final List<Restriction> restrictions = new ArrayList<>();
    private final List<Call> calls = new ArrayList<>();

    /** The greatest depth at which each built-in subroutine has been found to call this one. */
    private final Map<Hook, Integer> depths = new EnumMap<>(Hook.class);

    private Instruction body = _ -> null;
    private boolean beingChecked;

    Subroutine(Token name) {
        this.name = name;
    }

    Token name() {
        return name;
    }

    /** Appends a definition; those of a built-in subroutine are concatenated. */
    void append(Instruction part) {
        parts.add(part);
        body = Instruction.sequence(parts);
    }

    @Nullable Action run(Task task) {
        Action action = body.run(task);
        return action == Action.LEAVE ? null : action;
    }

    void restrict(Token at, Set<Hook> scope, String message) {
        restrictions.add(new Restriction(at, scope, message));
    }

    void calls(Token at, Subroutine callee) {
        calls.add(new Call(at, callee));
    }

    boolean isReachable() {
        return !depths.isEmpty();
    }

    /** Reports whatever this subroutine and its callees may not do when they run in the hook. */
    void check(Hook hook, int depth, Diagnostics diagnostics) {
        if (depths.getOrDefault(hook, -1) >= depth) {
            return;
        }
        depths.put(hook, depth);
        for (Restriction restriction : restrictions) {
            if (!restriction.scope().contains(hook)) {
                String allowed =
                        restriction.scope().stream()
                                .sorted()
                                .map(Hook::subroutine)
                                .collect(Collectors.joining(", "));
                diagnostics.add(
                        restriction
                                .at()
                                .error(
                                        restriction.message() + " in " + hook.subroutine(),
                                        allowed.isEmpty() ? null : "it is allowed in " + allowed)
                                .diagnostic());
            }
        }
        beingChecked = true;
        for (Call call : calls) {
            if (call.callee().beingChecked) {
                diagnostics.add(
                        call.at()
                                .error("'" + call.at().text() + "' is called recursively")
                                .diagnostic());
            } else if (depth == MAX_CALL_DEPTH) {
                diagnostics.add(
                        call.at()
                                .error("calls are nested more than " + MAX_CALL_DEPTH + " deep")
                                .diagnostic());
            } else {
                call.callee().check(hook, depth + 1, diagnostics);
            }
        }
        beingChecked = false;
    }
}
