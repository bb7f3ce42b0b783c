package io.aplomb.cluster.pcs;

import io.aplomb.cluster.model.Element;
import java.util.List;

/**
 * Warnings for using {@code pcs resource} on fence devices, or {@code pcs stonith} on other
 * resources.
 */
final class StonithMismatch {

    private StonithMismatch() {}

    /**
     * Warns if the ids do not match the command family.
     *
     * @param ids resource or tag ids
     * @param command the subcommand, such as {@code op add}
     */
    static void warn(List<String> ids, String command, Invocation call) {
        List<Element> resources = new ResourceTree(call.cib()).expand(ids);
        if (call.isStonithCommand()) {
            if (!resources.stream().allMatch(ResourceTree::isStonith)) {
                call.reports().deprecation(of("resources", "pcs resource " + command));
            }
        } else if (resources.stream().anyMatch(ResourceTree::isStonith)) {
            call.reports().deprecation(of("stonith resources", "pcs stonith " + command));
        }
    }

    /**
     * Returns the warning text.
     *
     * @param what the wrong kind of argument, such as {@code stonith resources}
     */
    static String of(String what) {
        return "Ability of this command to accept "
                + what
                + " is deprecated and will be removed in a future release.";
    }

    /** Returns the warning text with the command to use instead. */
    static String of(String what, String command) {
        return of(what) + " Please use '" + command + "' instead.";
    }
}
