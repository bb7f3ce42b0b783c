package io.aplomb.progres.web;

import java.util.List;

/** Renders form fields with their labels, hints and errors associated for screen readers. */
final class Field {

    private final Html page;
    private final List<String> invalidFields;

    Field(Html page, List<String> invalidFields) {
        this.page = page;
        this.invalidFields = invalidFields;
    }

    /**
     * Renders a text input.
     *
     * @param autocomplete the value of {@code autocomplete}
     */
    void text(String name, String value, String autocomplete, boolean hint) {
        field(
                name,
                "type=\"text\" maxlength=\"" + Form.TEXT_CHARACTERS + '"',
                value,
                autocomplete,
                hint);
    }

    void email(String name, String value, boolean hint) {
        field(name, "type=\"email\"", value, "email", hint);
    }

    void number(String name, String value) {
        field(name, "type=\"text\" inputmode=\"numeric\" pattern=\"[0-9]+\"", value, "off", false);
    }

    void file(String name) {
        field(name, "type=\"file\"", "", "off", true);
    }

    private void field(String name, String kind, String value, String autocomplete, boolean hint) {
        boolean isInvalid = invalidFields.contains(name);
        String notes = (hint ? name + "-hint " : "") + (isInvalid ? name + "-error" : "");
        page.add("<p class=\"field\"><label for=\"%s\">%s</label>\n", name, page.text(name));
        if (hint) {
            page.add("<span id=\"%s-hint\">%s</span>\n", name, page.text(name + ".hint"));
        }
        if (isInvalid) {
            page.add("<strong id=\"%s-error\">%s</strong>\n", name, page.text("wrong." + name));
        }
        page.add(
                        "<input id=\"%s\" name=\"%s\" value=\"%s\" autocomplete=\"%s\" ",
                        name, name, value, autocomplete)
                .add(kind)
                .add(" required");
        if (!notes.isEmpty()) {
            page.add(" aria-describedby=\"%s\"", notes.strip());
        }
        page.add(isInvalid ? " aria-invalid=\"true\"></p>\n" : "></p>\n");
    }
}
