package io.aplomb.cluster.fence;

import java.io.StringReader;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * The output of a fence agent's {@code metadata} action. Immutable.
 *
 * @param parameters the names of the supported parameters
 * @param actions the supported actions, by name
 */
public record FenceMetadata(Set<String> parameters, Map<String, Action> actions) {

    /** Empty metadata. */
    public static final FenceMetadata NONE = new FenceMetadata(Set.of(), Map.of());

    public FenceMetadata {
        parameters = Set.copyOf(parameters);
        actions = Map.copyOf(actions);
    }

    /**
     * Flags of an agent action.
     *
     * @param onTarget whether the action must run on the target node
     * @param automatic whether a node needs this action before it may run resources (unfencing)
     */
    public record Action(boolean onTarget, boolean automatic) {}

    /** Returns whether the agent supports the action. */
    public boolean supports(String action) {
        return actions.containsKey(action);
    }

    /** Returns whether the agent requires nodes to be unfenced. */
    public boolean unfences() {
        Action on = actions.get("on");
        return on != null && on.automatic();
    }

    /** Returns whether the agent can unfence only the node it runs on. */
    public boolean unfencesOnTargetOnly() {
        Action on = actions.get("on");
        return on != null && on.onTarget();
    }

    /**
     * Parses an agent's metadata output.
     *
     * @throws IllegalArgumentException if the text is not fence agent metadata
     */
    public static FenceMetadata parse(String xml) {
        XMLInputFactory factory = XMLInputFactory.newFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        Set<String> parameters = new HashSet<>();
        Map<String, Action> actions = new LinkedHashMap<>();
        boolean agent = false;
        try {
            // Some agents print warnings before the XML.
            int start = Math.max(0, xml.indexOf('<'));
            XMLStreamReader in =
                    factory.createXMLStreamReader(new StringReader(xml.substring(start)));
            while (in.hasNext()) {
                if (in.next() != XMLStreamConstants.START_ELEMENT) {
                    continue;
                }
                switch (in.getLocalName()) {
                    case "resource-agent" -> agent = true;
                    case "parameter" -> parameters.add(text(in, "name"));
                    case "action" ->
                            actions.put(
                                    text(in, "name"),
                                    new Action(isSet(in, "on_target"), isSet(in, "automatic")));
                    default -> {
                        // The other elements are documentation.
                    }
                }
            }
        } catch (XMLStreamException broken) {
            throw new IllegalArgumentException("invalid metadata: " + broken.getMessage(), broken);
        }
        if (!agent) {
            throw new IllegalArgumentException("the output is not fence agent metadata");
        }
        return new FenceMetadata(parameters, actions);
    }

    private static String text(XMLStreamReader in, String attribute) {
        String value = in.getAttributeValue(null, attribute);
        return value == null ? "" : value;
    }

    private static boolean isSet(XMLStreamReader in, String attribute) {
        return text(in, attribute).equals("1") || text(in, attribute).equals("true");
    }
}
