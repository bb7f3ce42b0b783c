package io.aplomb.balancer.observability.stats;

/** Formatter for {@code show info} (management guide 9.3). */
public final class InfoText {

    private InfoText() {}

    /**
     * Formats one line per field.
     *
     * @param described whether to append each field's description
     */
    public static String plain(StatsSnapshot snapshot, boolean described) {
        StringBuilder out = new StringBuilder();
        for (InfoField field : snapshot.infoFields()) {
            out.append(field.label()).append(": ").append(snapshot.info(field));
            describe(field, described, out);
        }
        return out.toString();
    }

    /** Formats one typed line per field, such as {@code 6.Pid.1:SGP:u32:27729}. */
    public static String typed(StatsSnapshot snapshot, boolean described) {
        StringBuilder out = new StringBuilder();
        for (InfoField field : snapshot.infoFields()) {
            out.append(field.ordinal()).append('.').append(field.label()).append(".1:");
            out.append(field.tags()).append(':').append(field.type().label()).append(':');
            out.append(snapshot.info(field));
            describe(field, described, out);
        }
        return out.toString();
    }

    private static void describe(InfoField field, boolean described, StringBuilder out) {
        if (described) {
            out.append(":\"").append(field.description()).append('"');
        }
        out.append('\n');
    }
}
