package io.aplomb.cluster.controller;

import io.aplomb.cluster.model.Element;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The syntax {@code {secret:NAME}}, by which a configured value refers to a secret. Pure. */
public final class SecretReferences {
    private static final String NAME = "[A-Za-z0-9_][A-Za-z0-9_.-]{0,63}";
    private static final String PREFIX = "{secret:";
    private static final Pattern REFERENCE =
            Pattern.compile(Pattern.quote(PREFIX) + '(' + NAME + ")\\}");

    private SecretReferences() {}

    /** Returns whether a secret can have this name. */
    public static boolean isName(String name) {
        return name.matches(NAME);
    }

    /** Returns the reference to a secret. */
    public static String to(String name) {
        return PREFIX + name + '}';
    }

    /** Returns the names of the secrets that a value refers to. */
    public static Set<String> in(String value) {
        Set<String> names = new TreeSet<>();
        REFERENCE.matcher(value).results().forEach(match -> names.add(match.group(1)));
        return names;
    }

    /** Replaces each reference by the function's result for the secret's name. */
    public static String replace(String value, UnaryOperator<String> values) {
        return REFERENCE
                .matcher(value)
                .replaceAll(match -> Matcher.quoteReplacement(values.apply(match.group(1))));
    }

    /** Returns the ids of the resources, alerts and recipients that refer to a secret. */
    public static Set<String> users(Element configuration, String name) {
        Set<String> users = new TreeSet<>();
        addUsers(configuration, to(name), "", users);
        return users;
    }

    private static void addUsers(
            Element element, String reference, String parent, Set<String> users) {
        boolean part = element.is("nvpair") || element.name().endsWith("_attributes");
        String owner = part && !parent.isEmpty() ? parent : element.id();
        if (element.attribute("value", "").contains(reference)) {
            users.add(owner);
        }
        element.children().forEach(child -> addUsers(child, reference, owner, users));
    }
}
