package io.aplomb.cache.vcl;

import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A built-in subroutine, such as {@code vcl_recv}, with the actions that it may return. */
enum Hook {
    RECV("fail hash pass pipe purge restart synth vcl"),
    PIPE("fail pipe synth"),
    PASS("fail fetch restart synth"),
    HASH("fail lookup"),
    PURGE("fail restart synth"),
    MISS("fail fetch pass restart synth"),
    HIT("deliver fail pass restart synth"),
    DELIVER("deliver fail restart synth"),
    SYNTH("deliver fail restart"),
    BACKEND_FETCH("abandon error fail fetch"),
    BACKEND_RESPONSE("abandon deliver error fail pass retry"),
    BACKEND_ERROR("abandon deliver fail retry"),
    INIT("fail ok"),
    FINI("ok");

    static final Set<Hook> ALL = Set.copyOf(EnumSet.allOf(Hook.class));
    static final Set<Hook> CLIENT = Set.copyOf(EnumSet.range(RECV, SYNTH));
    static final Set<Hook> BACKEND = Set.copyOf(EnumSet.range(BACKEND_FETCH, BACKEND_ERROR));
    static final Set<Hook> TRAFFIC = Set.copyOf(EnumSet.range(RECV, BACKEND_ERROR));

    private final String actions;

    Hook(String actions) {
        this.actions = actions;
    }

    String subroutine() {
        return "vcl_" + name().toLowerCase(Locale.ROOT);
    }

    /** Returns the subroutines that may return the action. */
    static Set<Hook> returning(Action action) {
        return Stream.of(values())
                .filter(hook -> List.of(hook.actions.split(" ")).contains(action.keyword()))
                .collect(Collectors.toSet());
    }
}
