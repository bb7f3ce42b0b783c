package io.aplomb.cluster.explain;

import java.util.List;

/** A text in both English and French. */
record BilingualText(String english, String french) {

    /** Joins the parts with a separator, in each language. */
    static BilingualText joined(String separator, List<BilingualText> parts) {
        return new BilingualText(
                String.join(separator, parts.stream().map(BilingualText::english).toList()),
                String.join(separator, parts.stream().map(BilingualText::french).toList()));
    }

    String in(Language language) {
        return switch (language) {
            case ENGLISH -> english;
            case FRENCH -> french;
        };
    }
}
