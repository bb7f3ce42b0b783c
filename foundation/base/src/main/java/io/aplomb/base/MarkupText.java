package io.aplomb.base;

/** The escaping of text for HTML and XML. */
public final class MarkupText {
    private MarkupText() {}

    /** Escapes {@code & < > "}, for the content of an element or an attribute in double quotes. */
    public static String escape(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }

    /**
     * Like {@link #escape(String)}, and also replaces the apostrophe.
     *
     * @param apostrophe its reference, which is named in XML and numeric in HTML 4
     */
    public static String escape(String text, String apostrophe) {
        return escape(text).replace("'", apostrophe);
    }
}
