package io.aplomb.cache.vcl;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * The routines of a module or of a class of objects. It is filled during class initialization and
 * only read afterwards.
 */
final class Library {
    /** A class of objects that {@code new} creates. */
    record ObjectClass(Routine constructor, Library methods) {}

    private final Map<String, Routine> routines = new TreeMap<>();
    private final Set<String> unsupported = new HashSet<>();
    private final Map<String, ObjectClass> classes = new TreeMap<>();

    Library function(String signature, Routine.Body body) {
        return function(signature, Hook.ALL, body);
    }

    Library function(String signature, Set<Hook> scope, Routine.Body body) {
        Routine routine = Routine.of(signature, scope, body);
        routines.put(routine.name(), routine);
        return this;
    }

    /**
     * Adds a function whose arguments must be known when the program is loaded. Each call also runs
     * once after {@code vcl_init}, so that the function can prepare what it needs.
     */
    Library fixed(String signature, Routine.Body body) {
        Routine routine = Routine.of(signature, Hook.ALL, body);
        routines.put(
                routine.name(),
                new Routine(
                        routine.name(),
                        routine.result(),
                        routine.parameters(),
                        routine.scope(),
                        true,
                        body));
        return this;
    }

    /** Names members of the original module that are refused. */
    Library unsupported(String... names) {
        unsupported.addAll(List.of(names));
        return this;
    }

    boolean isUnsupported(String name) {
        return unsupported.contains(name);
    }

    Library procedure(String signature, BiConsumer<Task, Arguments> body) {
        return procedure(signature, Hook.ALL, body);
    }

    Library procedure(String signature, Set<Hook> scope, BiConsumer<Task, Arguments> body) {
        return function(
                "VOID " + signature,
                scope,
                (task, arguments) -> {
                    body.accept(task, arguments);
                    return null;
                });
    }

    Library objects(String signature, Routine.Body constructor, Library methods) {
        Routine routine = Routine.of("VOID " + signature, Set.of(Hook.INIT), constructor);
        classes.put(routine.name(), new ObjectClass(routine, methods));
        return this;
    }

    Map<String, Routine> routines() {
        return routines;
    }

    Map<String, ObjectClass> classes() {
        return classes;
    }
}
