package io.aplomb.balancer.expr.value;

/** Type of a sample (HAProxy manual, section 7.3), under HAProxy's internal name. */
public enum SampleType {
    /** Known only at run time. */
    ANY("any"),
    BOOL("bool"),
    /** Signed 64-bit integer. */
    SINT("sint"),
    /** IPv4 or IPv6 address. */
    ADDR("addr"),
    IPV4("ipv4"),
    IPV6("ipv6"),
    STR("str"),
    BIN("bin"),
    /** An HTTP method. */
    METH("meth");

    private final String label;

    SampleType(String label) {
        this.label = label;
    }

    /** Returns the name that HAProxy prints for this type. */
    public String label() {
        return label;
    }

    /**
     * Returns whether a cast to the given type exists. The cast may still fail for a particular
     * value.
     */
    public boolean castsTo(SampleType wanted) {
        return Casts.possible(this, wanted);
    }
}
