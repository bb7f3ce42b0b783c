package io.aplomb.cluster.controller;

import io.aplomb.cluster.model.Element;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The former values of secrets that the resources of a platform's applications keep until a
 * rollout. Immutable.
 *
 * <p>Suppose that one of two instances crashes after a key has been changed. With the new value, it
 * would encrypt rows that its peer cannot read. The former value is therefore stored as another
 * secret, its <em>copy</em>, and a meta attribute of each resource names that copy. A change of a
 * meta attribute restarts nothing, and a rollout removes the attribute.
 *
 * @param copies the names of the copies, by those of the secrets
 */
public record FormerSecrets(Map<String, String> copies) {
    /** The value of a resource that has the present value of each secret. */
    public static final FormerSecrets NONE = new FormerSecrets(Map.of());

    /** The meta attribute that names the application of a resource. */
    public static final String APPLICATION = "platform-application";

    /** The first cluster version whose daemons give a resource its former values. */
    public static final int CLUSTER_VERSION = 5;

    private static final String ATTRIBUTE = "platform-former-secrets";
    private static final String META = "meta_attributes";
    private static final Pattern COPY = Pattern.compile("aplomb-former\\.[0-9]+\\..+");

    /** Sorts and copies the map. */
    public FormerSecrets {
        copies = Collections.unmodifiableMap(new TreeMap<>(copies));
    }

    /** Returns those of a resource. */
    public static FormerSecrets of(Element resource) {
        return new FormerSecrets(
                Stream.of(meta(resource, ATTRIBUTE).orElse("").split(" ", -1))
                        .map(pair -> pair.split("=", 2))
                        .filter(pair -> pair.length == 2)
                        .collect(
                                Collectors.toMap(
                                        pair -> pair[0], pair -> pair[1], (first, _) -> first)));
    }

    /** Returns those of a resource in a configuration, which need not have it. */
    public static FormerSecrets of(Element configuration, String resource) {
        return resources(configuration)
                .filter(each -> each.id().equals(resource))
                .findFirst()
                .map(FormerSecrets::of)
                .orElse(NONE);
    }

    /**
     * Returns the secrets of which a configuration's applications have former values, by
     * application.
     */
    public static Map<String, Set<String>> byApplication(Element configuration) {
        Map<String, Set<String>> all = new TreeMap<>();
        for (Element resource : resources(configuration).toList()) {
            for (String secret : of(resource).copies.keySet()) {
                all.computeIfAbsent(meta(resource, APPLICATION).orElse(""), _ -> new TreeSet<>())
                        .add(secret);
            }
        }
        return all;
    }

    /** Returns the ids of the resources that get a copy. */
    public static List<String> users(Element configuration, String copy) {
        return resources(configuration)
                .filter(resource -> of(resource).copies.containsValue(copy))
                .map(Element::id)
                .toList();
    }

    /** Returns the resources of applications that refer to a secret. */
    public static List<Element> applicationUsers(Element configuration, String secret) {
        Set<String> users = SecretReferences.users(configuration, secret);
        return resources(configuration)
                .filter(each -> users.contains(each.id()) && meta(each, APPLICATION).isPresent())
                .toList();
    }

    /**
     * Returns the name of the newest value of a secret that an application has. That is the name of
     * a copy until the rollout begins.
     */
    public static String nameInUse(Element configuration, String secret) {
        List<String> names =
                applicationUsers(configuration, secret).stream()
                        .map(each -> of(each).nameOf(secret))
                        .toList();
        return names.contains(secret)
                ? secret
                : names.stream().max(Comparator.naturalOrder()).orElse(secret);
    }

    /** Returns the name for a copy that is made at a time, in milliseconds since the epoch. */
    public static String copyName(String secret, long nowMs) {
        String name = "aplomb-former." + nowMs + "." + secret;
        return name.substring(0, Math.min(name.length(), SecretReferences.MAX_NAME_CHARS));
    }

    /**
     * Returns the name under which a copy stays if its resources lose it without a rollout. It may
     * be the only value that works. Any other secret keeps its name.
     */
    public static String keptName(String name) {
        return COPY.matcher(name).matches() ? name.replaceFirst("former", "kept") : name;
    }

    /** Returns the copies that the resources of a configuration name. */
    public static Set<String> copiesIn(Element configuration) {
        return resources(configuration)
                .flatMap(resource -> of(resource).copies.values().stream())
                .collect(Collectors.toSet());
    }

    /** Returns the copies among some secrets that no resource of a configuration names. */
    public static List<String> unusedCopies(Element configuration, Set<String> secrets) {
        Set<String> used = copiesIn(configuration);
        return secrets.stream()
                .filter(name -> COPY.matcher(name).matches() && !used.contains(name))
                .sorted()
                .toList();
    }

    /**
     * Returns a configuration in which the applications that refer to a secret get a copy of it,
     * unless they have an earlier one.
     */
    public static Element keeping(Element configuration, String secret, String copy) {
        Set<String> users = SecretReferences.users(configuration, secret);
        return changed(
                configuration,
                resource -> {
                    Map<String, String> copies = new TreeMap<>(of(resource).copies);
                    return users.contains(resource.id()) && copies.putIfAbsent(secret, copy) == null
                            ? new FormerSecrets(copies).in(resource)
                            : resource;
                });
    }

    /** Returns a configuration in which no resource gets some copies any more. */
    public static Element without(Element configuration, Set<String> unwanted) {
        return changed(
                configuration,
                resource -> {
                    Map<String, String> copies = new TreeMap<>(of(resource).copies);
                    return copies.values().removeAll(unwanted)
                            ? new FormerSecrets(copies).in(resource)
                            : resource;
                });
    }

    /** Returns the copies of a secret that the resources of a configuration get. */
    public static Set<String> copiesOf(Element configuration, String secret) {
        return resources(configuration)
                .flatMap(resource -> Stream.ofNullable(of(resource).copies.get(secret)))
                .collect(Collectors.toSet());
    }

    /** Returns the name under which a resource's value of a secret is stored. */
    public String nameOf(String secret) {
        return copies.getOrDefault(secret, secret);
    }

    /** Returns a resource with these former values in place of its own. */
    public Element in(Element resource) {
        Element pair =
                Element.of("nvpair")
                        .with("id", resource.id() + "-" + META + "-" + ATTRIBUTE)
                        .with("name", ATTRIBUTE)
                        .with(
                                "value",
                                copies.entrySet().stream()
                                        .map(each -> each.getKey() + "=" + each.getValue())
                                        .collect(Collectors.joining(" ")));
        return resource.withChanged(
                META,
                set -> {
                    Element others =
                            set.withoutChildren(each -> ATTRIBUTE.equals(each.attribute("name")));
                    return copies.isEmpty() ? others : others.withChild(pair);
                });
    }

    private static Element changed(Element configuration, UnaryOperator<Element> change) {
        return configuration.withChanged(
                "resources",
                all ->
                        all.withChildren(
                                all.children().stream()
                                        .map(each ->
                                                meta(each, APPLICATION).isPresent()
                                                        ? change.apply(each)
                                                        : each)
                                        .toList()));
    }

    private static Stream<Element> resources(Element configuration) {
        return configuration.childOrEmpty("resources").children("primitive").stream();
    }

    private static Optional<String> meta(Element resource, String name) {
        return resource.childOrEmpty(META).children("nvpair").stream()
                .filter(pair -> name.equals(pair.attribute("name")))
                .map(pair -> pair.attribute("value", ""))
                .findFirst();
    }
}
