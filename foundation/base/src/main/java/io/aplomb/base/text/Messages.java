package io.aplomb.base.text;

import java.util.Locale;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The localized messages of one package, in English or French. They come from the {@link
 * ResourceBundle} files {@code messages.properties} (English) and {@code messages_fr.properties} in
 * that package, in UTF-8. The JVM's default locale has no effect. Immutable and thread-safe.
 */
public final class Messages {
    private static final ResourceBundle.Control NO_FALLBACK =
            ResourceBundle.Control.getNoFallbackControl(ResourceBundle.Control.FORMAT_PROPERTIES);

    private final Locale locale;
    private final ResourceBundle bundle;

    private Messages(Class<?> owner, Locale locale) {
        this.locale = locale;
        this.bundle =
                ResourceBundle.getBundle(
                        owner.getPackageName() + ".messages",
                        locale,
                        owner.getClassLoader(),
                        NO_FALLBACK);
    }

    /**
     * Returns the messages of the package of {@code owner}. The JDK caches the bundles, so repeated
     * calls are cheap.
     *
     * @throws java.util.MissingResourceException if the package has no bundle
     */
    public static Messages of(Class<?> owner, boolean french) {
        return new Messages(owner, french ? Locale.FRENCH : Locale.ENGLISH);
    }

    /** Returns the locale of the messages, for formatting numbers. */
    public Locale locale() {
        return locale;
    }

    /**
     * Returns a message as it is written in the bundle.
     *
     * @throws java.util.MissingResourceException if the key is unknown
     */
    public String get(String key) {
        return bundle.getString(key);
    }

    /** Returns a message as it is written in the bundle, or empty if the key is unknown. */
    public Optional<String> find(String key) {
        return bundle.containsKey(key) ? Optional.of(get(key)) : Optional.empty();
    }

    /**
     * Formats a message that is written in the syntax of {@link java.util.Formatter}.
     *
     * @throws java.util.MissingResourceException if the key is unknown
     */
    public String format(String key, Object... arguments) {
        return String.format(locale, get(key), arguments);
    }

    /** Returns a copy of all messages, by key. */
    public SortedMap<String, String> all() {
        SortedMap<String, String> all = new TreeMap<>();
        bundle.keySet().forEach(key -> all.put(key, get(key)));
        return all;
    }
}
