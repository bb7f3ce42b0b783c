package io.aplomb.progres.web;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpSession;
import java.util.Locale;
import java.util.ResourceBundle;

/** The languages of the pages. */
enum Language {
    FRENCH(Locale.FRENCH, "Français"),
    ENGLISH(Locale.ENGLISH, "English");

    private static final String ATTRIBUTE = "language";
    private static final String PARAMETER = "lang";

    private final Locale locale;
    private final String ownName;

    Language(Locale locale, String ownName) {
        this.locale = locale;
        this.ownName = ownName;
    }

    Locale locale() {
        return locale;
    }

    /** Returns the value for HTML's {@code lang} attribute. */
    String tag() {
        return locale.getLanguage();
    }

    String ownName() {
        return ownName;
    }

    /** Returns a localized text. Every key exists in every language. */
    String text(String key) {
        return ResourceBundle.getBundle(
                        "io.aplomb.progres.web.texts",
                        locale,
                        ResourceBundle.Control.getNoFallbackControl(
                                ResourceBundle.Control.FORMAT_PROPERTIES))
                .getString(key);
    }

    /**
     * Returns the language chosen in this request or session, otherwise the browser's preference,
     * otherwise French.
     */
    static Language of(HttpServletRequest request) {
        String chosen = request.getParameter(PARAMETER);
        for (Language language : values()) {
            if (language.tag().equals(chosen)) {
                request.getSession().setAttribute(ATTRIBUTE, language.tag());
                return language;
            }
        }
        HttpSession session = request.getSession(false);
        Object stored = session == null ? null : session.getAttribute(ATTRIBUTE);
        if (stored != null) {
            return stored.equals(ENGLISH.tag()) ? ENGLISH : FRENCH;
        }
        // Without the header, getLocale returns the server's default locale.
        boolean prefersEnglish =
                request.getHeader("Accept-Language") != null
                        && request.getLocale().getLanguage().equals(ENGLISH.tag());
        return prefersEnglish ? ENGLISH : FRENCH;
    }
}
