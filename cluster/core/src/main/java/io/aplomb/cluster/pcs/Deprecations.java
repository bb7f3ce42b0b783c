package io.aplomb.cluster.pcs;

/** Deprecation warnings for legacy syntax that is still accepted. */
final class Deprecations {

    private Deprecations() {}

    /**
     * Warns about a deprecated command.
     *
     * @param instead the replacement, without {@code pcs}
     */
    static void command(String instead, Invocation call) {
        call.reports()
                .deprecation(
                        "This command is deprecated and will be removed. Please use 'pcs "
                                + instead
                                + "' instead.");
    }

    /** Warns if the role has a legacy name. */
    static void role(String role, Invocation call) {
        String capitalized = Roles.capitalized(role);
        if (Roles.isLegacy(capitalized)) {
            call.reports()
                    .deprecation(
                            "Role value '%s' is deprecated and should not be used, use '%s' instead"
                                    .formatted(role, Roles.primary(capitalized)));
        }
    }
}
