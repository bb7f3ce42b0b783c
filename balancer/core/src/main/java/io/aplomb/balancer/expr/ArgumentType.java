package io.aplomb.balancer.expr;

/** Type of an argument of a fetch or converter. */
public enum ArgumentType {
    INTEGER("integer"),
    TEXT("string"),
    IPV4("IPv4 address"),
    IPV6("IPv6 address"),
    MASK4("IPv4 mask"),
    MASK6("IPv6 mask"),
    TIME("delay"),
    SIZE("size"),
    FRONTEND("frontend"),
    BACKEND("backend"),
    TABLE("table"),
    SERVER("server"),
    USER_LIST("user list"),
    MAP("map"),
    REGEX("regex"),
    VARIABLE("variable");

    private final String label;

    ArgumentType(String label) {
        this.label = label;
    }

    /** Returns the name used in messages. */
    public String label() {
        return label;
    }

    /** Returns whether the argument names something declared elsewhere in the configuration. */
    public boolean isReference() {
        return switch (this) {
            case FRONTEND, BACKEND, TABLE, SERVER, USER_LIST -> true;
            case INTEGER, TEXT, IPV4, IPV6, MASK4, MASK6, TIME, SIZE, MAP, REGEX, VARIABLE -> false;
        };
    }
}
