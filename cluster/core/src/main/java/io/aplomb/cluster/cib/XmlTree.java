package io.aplomb.cluster.cib;

import io.aplomb.base.Diagnostics;
import io.aplomb.base.SourcePosition;
import io.aplomb.cluster.model.Element;
import java.io.StringReader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.stream.Location;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.jspecify.annotations.Nullable;

/**
 * A parsed XML document with the source position of each element. Comments are dropped, as is text
 * between elements, with a warning. A DTD is rejected because it allows entity expansion attacks,
 * and no cluster writes one.
 */
final class XmlTree {

    /** Far above the size of real CIBs, which is a few megabytes at most. */
    static final int MAX_TEXT_CHARS = 64_000_000;

    /** Real CIBs are about a dozen levels deep. The limit makes recursive traversal safe. */
    static final int MAX_DEPTH = 64;

    /** Each element takes a few hundred bytes of memory. */
    static final int MAX_ELEMENTS = 1_000_000;

    private static final class OpenElement {
        final String name;
        final Map<String, String> attributes = new LinkedHashMap<>();
        final List<Element> children = new ArrayList<>();
        final int start;

        OpenElement(String name, int start) {
            this.name = name;
            this.start = start;
        }
    }

    private final String text;
    private final String file;
    private final Diagnostics diagnostics;
    private final LineIndex lines;
    private final Deque<OpenElement> open = new ArrayDeque<>();
    private final IdentityHashMap<Element, Integer> starts = new IdentityHashMap<>();
    private @Nullable Element root;

    private XmlTree(String text, String file, Diagnostics diagnostics) {
        // An XML parser normalizes every line ending to one character.
        this.text = text.replace("\r\n", "\n").replace('\r', '\n');
        this.file = file;
        this.diagnostics = diagnostics;
        this.lines = new LineIndex(this.text);
    }

    /** Parses a text. On failure, reports diagnostics and returns empty. */
    static Optional<XmlTree> parse(String text, String file, Diagnostics diagnostics) {
        if (text.length() > MAX_TEXT_CHARS) {
            diagnostics.error(
                    SourcePosition.ofFile(file),
                    0,
                    "the text has more than " + MAX_TEXT_CHARS + " characters");
            return Optional.empty();
        }
        XmlTree tree = new XmlTree(text, file, diagnostics);
        diagnostics.source(file, tree.text.lines().toList());
        return tree.read() ? Optional.of(tree) : Optional.empty();
    }

    Element root() {
        if (root == null) {
            throw new IllegalStateException("the text was not read");
        }
        return root;
    }

    /** Returns the position of an element's name. */
    SourcePosition position(Element element) {
        Integer start = starts.get(element);
        return start == null
                ? new SourcePosition(file, element.line(), 0)
                : lines.position(file, start + 1);
    }

    /** Returns the position of an attribute's value, or of the element if that cannot be found. */
    SourcePosition position(Element element, String attribute) {
        Integer start = starts.get(element);
        if (start == null) {
            return position(element);
        }
        int end = text.indexOf('>', start);
        Matcher found =
                Pattern.compile("\\s" + Pattern.quote(attribute) + "\\s*=\\s*[\"']")
                        .matcher(text)
                        .region(start, end < 0 ? text.length() : end);
        return found.find() ? lines.position(file, found.end()) : position(element);
    }

    private boolean read() {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        factory.setProperty(XMLInputFactory.IS_NAMESPACE_AWARE, false);
        factory.setProperty(XMLInputFactory.IS_COALESCING, false);
        try {
            XMLStreamReader reader = factory.createXMLStreamReader(new StringReader(text));
            try {
                return readAll(reader);
            } finally {
                reader.close();
            }
        } catch (XMLStreamException broken) {
            Location location = broken.getLocation();
            SourcePosition position =
                    location == null || location.getLineNumber() < 1
                            ? SourcePosition.ofFile(file)
                            : new SourcePosition(
                                    file,
                                    location.getLineNumber(),
                                    Math.max(0, location.getColumnNumber()));
            diagnostics.error(position, 1, "not well-formed XML: " + reason(broken));
            return false;
        }
    }

    /** Returns the last part of the message; the rest repeats the position. */
    private static String reason(XMLStreamException broken) {
        String message = String.valueOf(broken.getMessage());
        int last = message.lastIndexOf("Message: ");
        return (last < 0 ? message : message.substring(last + "Message: ".length())).strip();
    }

    private boolean readAll(XMLStreamReader reader) throws XMLStreamException {
        int elements = 0;
        while (reader.hasNext()) {
            switch (reader.next()) {
                case XMLStreamConstants.START_ELEMENT -> {
                    OpenElement element = start(reader);
                    elements++;
                    if (open.size() >= MAX_DEPTH || elements > MAX_ELEMENTS) {
                        return refuse(
                                element.start,
                                open.size() >= MAX_DEPTH
                                        ? "more than " + MAX_DEPTH + " nested elements"
                                        : "more than " + MAX_ELEMENTS + " elements");
                    }
                    open.push(element);
                }
                case XMLStreamConstants.END_ELEMENT -> end(open.pop());
                case XMLStreamConstants.DTD -> {
                    int at = Math.max(0, text.indexOf("<!DOCTYPE"));
                    return refuse(at, "a document type is not allowed here");
                }
                case XMLStreamConstants.ENTITY_REFERENCE -> {
                    String entity = "unknown entity '&" + reader.getLocalName() + ";'";
                    return refuse(lines.offset(reader.getLocation()), entity);
                }
                case XMLStreamConstants.CHARACTERS, XMLStreamConstants.CDATA -> {
                    if (!reader.isWhiteSpace() && !open.isEmpty()) {
                        OpenElement within = open.element();
                        diagnostics.warning(
                                lines.position(file, within.start + 1),
                                within.name.length(),
                                "text within '" + within.name + "' is ignored");
                    }
                }
                default -> {} // Comments, processing instructions and the end of the document.
            }
        }
        return root != null;
    }

    private boolean refuse(int offset, String message) {
        diagnostics.error(lines.position(file, offset), 1, message);
        return false;
    }

    private OpenElement start(XMLStreamReader reader) {
        // The reader is positioned after the tag, which cannot contain another '<'.
        int start = Math.max(0, text.lastIndexOf('<', lines.offset(reader.getLocation()) - 1));
        OpenElement element = new OpenElement(reader.getLocalName(), start);
        for (int i = 0; i < reader.getAttributeCount(); i++) {
            element.attributes.put(reader.getAttributeLocalName(i), reader.getAttributeValue(i));
        }
        return element;
    }

    private void end(OpenElement closed) {
        int line = lines.position(file, closed.start).line();
        Element element = new Element(closed.name, closed.attributes, closed.children, line);
        starts.put(element, closed.start);
        if (open.isEmpty()) {
            root = element;
        } else {
            open.element().children.add(element);
        }
    }
}
