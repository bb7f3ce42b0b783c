package io.aplomb.cache.vcl;

import static java.util.Objects.requireNonNull;

import io.aplomb.base.Suggestions;
import io.aplomb.cache.vcl.syntax.Declaration;
import io.aplomb.cache.vcl.syntax.Token;
import io.aplomb.cache.vcl.syntax.VclException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The names that a program declares, and what the compiler has learned about their use. */
final class Symbols {
    /** A routine, and the object on which it is called. */
    record Callee(Routine routine, Node receiver) {}

    /** A module or an object. */
    private record Namespace(Library library, Node receiver) {}

    private static final Set<String> KEYWORDS =
            Set.of(
                    "true", "false", "if", "set", "unset", "call", "new", "return", "acl",
                    "backend", "probe", "sub", "import", "vcl");

    private final VclHost host;
    private final Map<String, Token> declared = new LinkedHashMap<>();
    private final Map<String, Typed> constants = new HashMap<>();
    private final Map<String, Subroutine> subroutines = new LinkedHashMap<>();
    private final Map<String, Namespace> namespaces = new HashMap<>();
    private final Map<String, BackendSpec.Probe> probes = new HashMap<>();
    private final Set<String> modules = new HashSet<>();
    private final Set<String> labels = new HashSet<>();
    private final Set<String> used = new HashSet<>();
    private final List<Backend> backends = new ArrayList<>();
    private final Subroutine afterInit;
    private @Nullable String defaultBackendName;
    private boolean rollsBack;

    Symbols(VclHost host, Token start) {
        this.host = host;
        afterInit = new Subroutine(start);
    }

    VclHost host() {
        return host;
    }

    /**
     * Returns the calls of {@link Library#fixed} routines, which run once after {@code vcl_init}.
     */
    Subroutine afterInit() {
        return afterInit;
    }

    private void declare(Token name) {
        String text = name.text();
        if (Variables.names().contains(text)
                || Modules.GLOBAL.routines().containsKey(text)
                || KEYWORDS.contains(text)) {
            throw name.error("'" + text + "' is a reserved name");
        }
        if (text.startsWith("vcl_")) {
            throw name.error(
                    "names that start with vcl_ are reserved for the built-in subroutines",
                    BuiltIn.advice(text));
        }
        Token before = declared.putIfAbsent(text, name);
        if (before != null) {
            throw name.error("'" + text + "' is already declared at " + before.position());
        }
    }

    void declareConstant(Token name, Type type, @Nullable Object value) {
        declare(name);
        constants.put(name.text(), Typed.constant(type, value));
    }

    void declareBackend(Token name, @Nullable Backend backend) {
        declareConstant(name, Type.BACKEND, backend);
        if (backend != null) {
            backends.add(backend);
        }
        if (defaultBackendName == null || name.is("default")) {
            defaultBackendName = name.text();
        }
    }

    void declareSubroutine(Token name, boolean builtIn) {
        if (name.is("default")) {
            throw name.error("'default' is a reserved name");
        }
        if (!builtIn && !(name.text().startsWith("vcl_") && subroutines.containsKey(name.text()))) {
            declare(name);
        }
        subroutines.putIfAbsent(name.text(), new Subroutine(name));
    }

    void declareModule(Declaration.Import declaration) {
        Token module = declaration.module();
        Library library = Modules.BY_NAME.get(module.text());
        if (library == null) {
            throw module.error(
                    "the module '" + module.text() + "' is not supported",
                    Suggestions.advice(module.text(), Modules.BY_NAME.keySet()));
        }
        Namespace before = namespaces.get(declaration.name().text());
        if (before == null || !before.library().equals(library)) {
            declareNamespace(declaration.name(), library, _ -> null);
        }
        modules.add(module.text());
    }

    void declareNamespace(Token name, Library library, Node receiver) {
        declare(name);
        namespaces.put(name.text(), new Namespace(library, receiver));
        used.add(name.text());
    }

    /** Returns a constant or a variable, and restricts the owner to where it can be read. */
    Typed value(Token name, Type hint, Subroutine owner) {
        String text = name.text();
        if (text.equals("true") || text.equals("false")) {
            boolean value = text.equals("true");
            return Typed.bool(_ -> value);
        }
        if (text.equals("default")) {
            return hint == Type.PROBE
                    ? Typed.constant(hint, probe(name))
                    : Typed.constant(Type.BACKEND, defaultBackend());
        }
        Typed constant = constants.get(text);
        if (constant != null) {
            used.add(text);
            return constant;
        }
        Variable variable = variable(name);
        Header header = hint == Type.HEADER ? Variables.header(name) : null;
        owner.restrict(
                name,
                header == null ? variable.readable() : variable.writable(),
                "'" + text + "' cannot be " + (header == null ? "read" : "changed"));
        return header == null ? variable.value() : Typed.constant(hint, header);
    }

    Variable variable(Token name) {
        Variable variable = Variables.find(name, host);
        // ESI includes start from the request as it arrived.
        rollsBack |= name.is("beresp.do_esi") || name.is("beresp.filters");
        if (variable == null) {
            throw unknown(
                    "name",
                    name,
                    name.text(),
                    Stream.concat(Variables.names().stream(), constants.keySet().stream())
                            .toList());
        }
        return variable;
    }

    BackendSpec.Probe probe(Token name) {
        BackendSpec.Probe probe = probes.get(name.text());
        if (probe == null) {
            throw unknown("probe", name, name.text(), probes.keySet());
        }
        used.add(name.text());
        return probe;
    }

    void declareProbe(Token name, BackendSpec.Probe probe) {
        if (!name.is("default")) {
            declareConstant(name, Type.PROBE, probe);
        }
        if (probes.put(name.text(), probe) != null) {
            throw name.error("there is already a default probe");
        }
    }

    BackendSpec.@Nullable Probe defaultProbe() {
        return probes.get("default");
    }

    Subroutine subroutine(Token name) {
        Subroutine subroutine = subroutines.get(name.text());
        if (subroutine == null) {
            throw unknown("subroutine", name, name.text(), subroutines.keySet());
        }
        return subroutine;
    }

    Subroutine subroutine(Hook hook) {
        return requireNonNull(subroutines.get(hook.subroutine()));
    }

    /** Returns whether a name is that of a module, imported or not, or of an object. */
    boolean hasRoutines(String name) {
        return namespaces.containsKey(name)
                || (Modules.BY_NAME.containsKey(name) && !declared.containsKey(name));
    }

    Callee callee(Token name) {
        Namespace namespace = namespace(name);
        Routine routine =
                member(name, "function", namespace.library(), namespace.library().routines());
        rollsBack |= routine.name().equals("rollback");
        return new Callee(routine, namespace.receiver());
    }

    Library.ObjectClass objectClass(Token name) {
        Library library = namespace(name).library();
        return member(name, "constructor", library, library.classes());
    }

    private Namespace namespace(Token name) {
        int dot = name.text().lastIndexOf('.');
        if (dot < 0) {
            return new Namespace(Modules.GLOBAL, _ -> null);
        }
        String prefix = name.text().substring(0, dot);
        Namespace namespace = namespaces.get(prefix);
        if (namespace == null) {
            throw Modules.BY_NAME.containsKey(prefix)
                    ? name.error(
                            "the module '" + prefix + "' is not imported",
                            "add 'import " + prefix + ";' above")
                    : unknown("module or object", name, prefix, namespaces.keySet());
        }
        return namespace;
    }

    private static <T> T member(Token name, String what, Library library, Map<String, T> members) {
        String simple = name.text().substring(name.text().lastIndexOf('.') + 1);
        if (library.isUnsupported(simple)) {
            throw name.error(
                    "'" + name.text() + "' is not supported",
                    "see the limitations in docs/guides/vcl.md");
        }
        T member = members.get(simple);
        if (member == null) {
            throw unknown(what, name, simple, members.keySet());
        }
        return member;
    }

    private static VclException unknown(
            String what, Token at, String text, Collection<String> known) {
        return at.error(
                "unknown " + what + " '" + text + "'",
                Suggestions.nearest(text, known)
                        .map(near -> "did you mean '" + near + "'?")
                        .orElse(null));
    }

    /** Returns the declarations that nothing refers to. Valid once the subroutines are checked. */
    List<Token> unused() {
        return declared.values().stream().filter(name -> !isUsed(name.text())).toList();
    }

    private boolean isUsed(String name) {
        Subroutine subroutine = subroutines.get(name);
        return subroutine != null
                ? subroutine.isReachable()
                : used.contains(name) || name.equals(defaultBackendName);
    }

    boolean hasBackend() {
        return defaultBackendName != null;
    }

    @Nullable Backend defaultBackend() {
        return backends.stream()
                .filter(backend -> backend.spec().name().equals(defaultBackendName))
                .findFirst()
                .orElse(null);
    }

    List<Backend> backends() {
        return backends;
    }

    Set<String> modules() {
        return Set.copyOf(modules);
    }

    Set<String> labels() {
        return Set.copyOf(labels);
    }

    /** Records a {@code return (vcl(label))}, which restores the request. */
    void switchesTo(String label) {
        labels.add(label);
        rollsBack = true;
    }

    /** Records a {@code return (fail)}, which restores the request. */
    void needsRollback() {
        rollsBack = true;
    }

    boolean rollsBack() {
        return rollsBack;
    }
}
