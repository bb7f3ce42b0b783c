package io.aplomb.platform.init.compose;

import io.aplomb.platform.init.Inferred;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rewriting of the variables that name a {@link Store}, so that they lead to the platform's.
 *
 * <p>A value alone does not say what it is: {@code postgres} can be the host, the user, the
 * database and the driver. A variable is therefore rewritten only if its name says so too.
 */
final class StoreReferences {
    /** The parts of a login, with the last words of the variables that hold them. */
    private enum Part {
        HOST("HOST(_?NAME)?|SERVER|ADDR(ESS)?"),
        PORT("PORT(_NUMBER)?"),
        USER("USER(_?NAME| ID)?|UID"),
        PASSWORD("PASS(WORD|WD)?|PWD"),
        NAME("(DB_?|DATABASE_?)?NAME|DATABASE|DB");

        private final String words;

        Part(String words) {
            this.words = words;
        }

        static Optional<Part> named(String word) {
            return Stream.of(values()).filter(part -> word.matches(part.words)).findFirst();
        }
    }

    private static final Pattern HOST_VARIABLE = Pattern.compile("(.*?)(" + Part.HOST.words + ")");
    private static final Pattern KEYWORD =
            Pattern.compile(
                    "(?i)(?<!\\w)(host|server|port|user(?: id|name)?|uid|password|pwd|dbname|database)=('[^']*'|[^\\s;&\"']*)");

    /** The database of PostgreSQL to which a program connects in order to create others. */
    private static final String MAINTENANCE_DATABASE = "postgres";

    private static final String END_OF_HOST = "(?![\\w.-])";

    private final Store store;
    private final Inferred inferred;
    private final String host;
    private final Pattern url;
    private final Pattern connectionString;
    private final Pattern endpoint;

    StoreReferences(Store store, Inferred inferred) {
        this.store = store;
        this.inferred = inferred;
        host = store.service().hostPattern();
        // The second form is that of Go's driver for MySQL.
        url =
                Pattern.compile(
                        "(?<start>(?i:postgres|pg|psql|mysql|maria|redis|valkey|tcp)[\\w+]{0,20}://)(?<login>\\S{0,1024}?@)?%1$s%2$s(?::[0-9]*)?(?:/(?<path>[^\\s?;\"',]*))?"
                                        .formatted(host, END_OF_HOST)
                                + "|^\\S{0,1024}@tcp\\(%s(?::[0-9]*)?\\)/[^?]*".formatted(host));
        connectionString = Pattern.compile("(?i)(?<!\\w)(host|server)=" + host + END_OF_HOST);
        endpoint = Pattern.compile("(?<![\\w./-])" + host + ":" + store.port() + "(?![0-9])");
    }

    /** Returns the variables of a service, or nothing if none names the store. */
    Optional<Map<String, Setting>> rewritten(Map<String, Setting> variables) {
        List<String> hosts =
                variables.keySet().stream()
                        .filter(name -> HOST_VARIABLE.matcher(upper(name)).matches())
                        .filter(name -> text(variables, name).matches(host + "(:[0-9]+)?"))
                        .toList();
        if (hosts.isEmpty()
                && variables.values().stream()
                        .allMatch(each -> inText(each.text()).equals(each.text()))) {
            return Optional.empty();
        }
        List<String> prefixes = hosts.stream().map(StoreReferences::prefix).toList();
        Map<String, Setting> result = new LinkedHashMap<>(variables);
        result.replaceAll((name, value) ->
                value.with(
                        hosts.contains(name)
                                ? mark(Part.HOST)
                                        + (value.text().contains(":") ? ":" + mark(Part.PORT) : "")
                                : part(name, value.text(), prefixes)
                                        .map(this::mark)
                                        .orElseGet(() -> inText(value.text()))));
        hosts.forEach(name -> complete(result, name));
        return Optional.of(result);
    }

    /** Returns a word of a command, in which the store has the address that a container can use. */
    String inCommand(String word) {
        return word.matches(host + ":" + store.port()) ? "127.0.0.1:" + store.port() : word;
    }

    /** Returns whether a command names the store as a host. */
    boolean isNamedIn(String command) {
        return Pattern.compile(
                        "(?i)(-h ?|host\\W{1,5}|@|://|/dev/tcp/)%1$s%2$s|(?<![\\w-])%1$s[: ]%3$s"
                                .formatted(host, END_OF_HOST, store.port()))
                .matcher(command)
                .find();
    }

    private Optional<Part> part(String name, String value, List<String> prefixes) {
        String upper = upper(name);
        Optional<Part> beside =
                prefixes.stream()
                        .filter(prefix -> !prefix.isEmpty() && upper.startsWith(upper(prefix)))
                        .flatMap(prefix ->
                                Part.named(
                                        upper.substring(prefix.length()).replaceFirst("^HOST_", ""))
                                        .stream())
                        .findFirst();
        boolean concerned =
                upper.matches(
                                store.isValkey()
                                        ? ".*(REDIS|VALKEY).*"
                                        : ".*(DB|DATABASE|DATASOURCE|POSTGRE|PG|SQL|MARIA).*")
                        || (prefixes.contains("") && !upper.contains("_"));
        return beside.or(() ->
                        Stream.of(Part.values())
                                .filter(part ->
                                        concerned && upper.matches(".*(" + part.words + ")"))
                                .filter(part -> has(part, upper, value))
                                .findFirst())
                .filter(part -> part != Part.HOST && !(store.isValkey() && part == Part.NAME));
    }

    private boolean has(Part part, String name, String value) {
        return switch (part) {
            case HOST -> false;
            case PORT -> value.equals(store.port());
            case USER -> !store.isValkey() && List.of(store.user(), "root").contains(value);
            case PASSWORD ->
                    store.isValkey()
                            || store.passwords().contains(value)
                            || (Marks.isIn(value)
                                    && !name.contains("ADMIN")
                                    && store.passwords().isEmpty());
            // A name such as KC_DB selects the driver.
            case NAME ->
                    value.equals(store.database())
                            && (!name.endsWith("_DB")
                                    || name.matches(".*(POSTGRES|SQL|MARIADB)_DB"));
        };
    }

    /**
     * Returns the database of a URL. One that the service does not create becomes a further one.
     */
    private String database(@Nullable String path) {
        if (path == null
                || path.isEmpty()
                || store.database().isEmpty()
                || path.equals(store.database())) {
            return mark(Part.NAME);
        }
        String further = Inferred.validName(path, "other").replace('-', '_');
        for (String name : List.of(inferred.name().replace('-', '_'), further)) {
            inferred.application().add("database", name, store.service().position());
        }
        return further;
    }

    private String inText(String text) {
        String result = url.matcher(text).replaceAll(found -> Matcher.quoteReplacement(url(found)));
        if (!result.equals(text) || connectionString.matcher(text).find()) {
            result =
                    KEYWORD.matcher(result)
                            .replaceAll(found ->
                                    Matcher.quoteReplacement(
                                            found.group(1)
                                                    + "="
                                                    + mark(
                                                            Part.named(upper(found.group(1)))
                                                                    .orElseThrow())));
        }
        return endpoint.matcher(result).replaceAll(mark(Part.HOST) + ":" + mark(Part.PORT));
    }

    /** The platform's passwords are hexadecimal, so they need no percent-encoding. */
    private String url(MatchResult found) {
        String login = mark(Part.USER) + ":" + mark(Part.PASSWORD) + "@";
        String server = mark(Part.HOST) + ":" + mark(Part.PORT);
        String start = found.group("start");
        if (start == null) {
            return login + "tcp(" + server + ")/" + mark(Part.NAME);
        } else if (store.isValkey()) {
            return start
                    + login
                    + server
                    + (found.group("path") == null ? "" : "/" + found.group("path"));
        }
        return start
                + (found.group("login") == null ? "" : login)
                + server
                + "/"
                + database(found.group("path"));
    }

    /** Handles the parts of the login for which the service relies on its image's defaults. */
    private void complete(Map<String, Setting> variables, String hostVariable) {
        Setting at =
                variables.getOrDefault(hostVariable, new Setting("", store.service().position()));
        for (Part part :
                store.isValkey()
                        ? List.of(Part.PASSWORD)
                        : List.of(Part.USER, Part.PASSWORD, Part.NAME)) {
            if (variables.values().stream().anyMatch(each -> each.text().contains(mark(part)))) {
                continue;
            }
            if (part == Part.NAME && store.database().equals(MAINTENANCE_DATABASE)) {
                store.service()
                        .element()
                        .refuse(
                                "no variable names a database of this server, so the application would create its own, which the platform's account may not do",
                                "add the variable with which the image finds an existing database");
            } else {
                String name = prefix(hostVariable) + part;
                variables.putIfAbsent(name, at.with(mark(part)));
                inferred.note(
                        at.position(),
                        "no variable gave the %s for %s; check in the image's documentation that it reads %s"
                                .formatted(
                                        part == Part.NAME
                                                ? "database"
                                                : part.name().toLowerCase(Locale.ROOT),
                                        store.service().name(),
                                        name));
            }
        }
    }

    private String mark(Part part) {
        if (store.isValkey() && (part == Part.USER || part == Part.NAME)) {
            return part == Part.USER ? "default" : "0";
        }
        return Marks.variable((store.isValkey() ? "REDIS_" : "DATABASE_") + part);
    }

    private static String prefix(String hostVariable) {
        return hostVariable.substring(
                0, HOST_VARIABLE.matcher(upper(hostVariable)).replaceFirst("$1").length());
    }

    private static String text(Map<String, Setting> variables, String name) {
        return Optional.ofNullable(variables.get(name)).map(Setting::text).orElse("");
    }

    private static String upper(String name) {
        return name.toUpperCase(Locale.ROOT);
    }
}
