package io.aplomb.balancer.expr.convert;

import io.aplomb.balancer.expr.Converter;
import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Registry of all converters by name. Immutable. */
public final class Converters {

    private static final String NO_DETECTION = "device detection is not supported";

    private static final NavigableMap<String, String> UNAVAILABLE =
            Collections.unmodifiableNavigableMap(
                    new TreeMap<>(
                            Map.of(
                                    "51d.single", NO_DETECTION,
                                    "da-csv-conv", NO_DETECTION)));

    private static final NavigableMap<String, Converter> BY_NAME = registry();

    private Converters() {}

    /** Returns the converter with this name, or null. */
    public static @Nullable Converter find(String name) {
        return BY_NAME.get(name);
    }

    /** Returns the reason why a HAProxy converter is unsupported, or null. */
    public static @Nullable String unavailableReason(String name) {
        return UNAVAILABLE.get(name);
    }

    /** Returns the names of all converters. */
    public static NavigableSet<String> names() {
        return Collections.unmodifiableNavigableSet(new TreeSet<>(BY_NAME.keySet()));
    }

    /** Returns the unsupported HAProxy converters, each with the reason. */
    public static Map<String, String> unavailable() {
        return UNAVAILABLE;
    }

    private static NavigableMap<String, Converter> registry() {
        ConverterTable table = new ConverterTable();
        ArithmeticConverters.register(table);
        TextConverters.register(table);
        ListConverters.register(table);
        UrlConverters.register(table);
        ClientAddresses.register(table);
        BinaryConverters.register(table);
        HashConverters.register(table);
        CryptoConverters.register(table);
        CipherConverters.register(table);
        ForwardedConverters.register(table);
        ConditionConverters.register(table);
        TimeConverters.register(table);
        VariableConverters.register(table);
        StateConverters.register(table);
        MapConverters.register(table);
        JsonConverters.register(table);
        JwtConverters.register(table);
        FixConverters.register(table);
        MqttConverters.register(table);
        ProtobufConverters.register(table);
        return Collections.unmodifiableNavigableMap(new TreeMap<>(table.byName()));
    }
}
