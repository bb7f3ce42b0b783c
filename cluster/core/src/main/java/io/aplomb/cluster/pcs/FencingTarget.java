package io.aplomb.cluster.pcs;

import io.aplomb.cluster.model.Element;
import java.util.Set;

/**
 * The nodes that a fencing level applies to.
 *
 * @param type {@code node}, {@code regexp} or {@code attrib}
 * @param value the node name, the pattern or the attribute value
 * @param attribute the node attribute's name; empty for the other types
 */
record FencingTarget(String type, String value, String attribute) {

    static final String NODE = "node";
    static final String PATTERN = "regexp";
    static final String ATTRIBUTE = "attrib";

    /** Parses {@code n1}, {@code node%n1}, {@code regexp%n[12]} or {@code attrib%rack=1}. */
    static FencingTarget parse(String arg) {
        TypedArgument typed = TypedArgument.parse(arg, Set.of(NODE, PATTERN, ATTRIBUTE), NODE);
        if (!typed.type().equals(ATTRIBUTE)) {
            return new FencingTarget(typed.type(), typed.value(), "");
        }
        String pair = typed.value();
        int equals = pair.indexOf('=');
        if (equals < 0) {
            throw InvalidCommand.because("missing value of '" + pair + "' option");
        }
        if (equals == 0) {
            throw InvalidCommand.because("missing key in '" + pair + "' option");
        }
        return new FencingTarget(ATTRIBUTE, pair.substring(equals + 1), pair.substring(0, equals));
    }

    /** Returns the target of a level. Its value is empty if the level has none. */
    static FencingTarget of(Element level) {
        if (level.attribute("target") != null) {
            return new FencingTarget(NODE, level.attribute("target", ""), "");
        }
        if (level.attribute("target-pattern") != null) {
            return new FencingTarget(PATTERN, level.attribute("target-pattern", ""), "");
        }
        return new FencingTarget(
                ATTRIBUTE,
                level.attribute("target-value", ""),
                level.attribute("target-attribute", ""));
    }

    /** Returns the level with this target set. */
    Element put(Element level) {
        return switch (type) {
            case NODE -> level.with("target", value);
            case PATTERN -> level.with("target-pattern", value);
            default -> level.with("target-attribute", attribute).with("target-value", value);
        };
    }

    /** Returns the text used in a level's generated id. */
    String idPart() {
        return type.equals(ATTRIBUTE) ? attribute : value;
    }

    /** Returns the form used in messages. */
    String displayName() {
        return type.equals(ATTRIBUTE) ? attribute + "=" + value : value;
    }
}
