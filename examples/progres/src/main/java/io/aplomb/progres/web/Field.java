package io.aplomb.progres.web;

import java.util.List;

/** Renders form fields with their labels, hints and errors associated for screen readers. */
final class Field {

    private final Html page;
    private final List<String> wrong;

    Field(Html page, List<String> wrong) {
        this.page = page;
        this.wrong = wrong;
    }

    /** Renders a text input. @param fill the value of {@code autocomplete} */
    void text(String name, String value, String fill, boolean hint) {
        field(name, "type=\"text\" maxlength=\"" + Form.TEXT_CHARACTERS + '"', value, fill, hint);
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

    private void field(String name, String kind, String value, String fill, boolean hint) {
        boolean isWrong = wrong.contains(name);
        String notes = (hint ? name + "-hint " : "") + (isWrong ? name + "-error" : "");
        page.add("<p class=\"field\"><label for=\"%s\">%s</label>\n", name, page.text(name));
        if (hint) {
            page.add("<span id=\"%s-hint\">%s</span>\n", name, page.text(name + ".hint"));
        }
        if (isWrong) {
            page.add("<strong id=\"%s-error\">%s</strong>\n", name, page.text("wrong." + name));
        }
        page.add(
                        "<input id=\"%s\" name=\"%s\" value=\"%s\" autocomplete=\"%s\" ",
                        name, name, value, fill)
                .add(kind)
                .add(" required");
        if (!notes.isEmpty()) {
            page.add(" aria-describedby=\"%s\"", notes.strip());
        }
        page.add(isWrong ? " aria-invalid=\"true\"></p>\n" : "></p>\n");
    }
}
