package io.aplomb.cluster.cli.command;

import io.aplomb.cluster.model.Element;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.w3c.dom.Attr;
import org.w3c.dom.Document;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;

/**
 * The position of an element in a tree. Immutable.
 *
 * @param indexes the child index at each level, starting below the root
 */
record ElementPath(List<Integer> indexes) {
    static final ElementPath ROOT = new ElementPath(List.of());

    /** Key under which a DOM node holds its path. */
    private static final String KEY = "path";

    ElementPath {
        indexes = List.copyOf(indexes);
    }

    /**
     * Returns the elements that an XPath 1.0 expression selects, in document order. A selected
     * attribute stands for its element.
     *
     * @throws XPathExpressionException if the expression is invalid or does not select nodes
     */
    static List<ElementPath> select(Element root, String xpath) throws XPathExpressionException {
        Document document = emptyDocument();
        document.appendChild(ROOT.toDom(root, document));
        NodeList nodes =
                (NodeList)
                        XPathFactory.newDefaultInstance()
                                .newXPath()
                                .evaluate(xpath, document, XPathConstants.NODESET);
        Set<ElementPath> found = new LinkedHashSet<>();
        for (int i = 0; i < nodes.getLength(); i++) {
            Node node =
                    nodes.item(i) instanceof Attr attribute
                            ? attribute.getOwnerElement()
                            : nodes.item(i);
            found.add(node.getUserData(KEY) instanceof ElementPath path ? path : ROOT);
        }
        return List.copyOf(found);
    }

    /** Returns the element at this position. */
    Element in(Element root) {
        Element element = root;
        for (int index : indexes) {
            element = element.children().get(index);
        }
        return element;
    }

    /** Returns the first matching element at or below this position, in document order. */
    Optional<ElementPath> find(Element root, Predicate<Element> wanted) {
        Element here = in(root);
        if (wanted.test(here)) {
            return Optional.of(this);
        }
        return IntStream.range(0, here.children().size())
                .mapToObj(index -> child(index).find(root, wanted))
                .flatMap(Optional::stream)
                .findFirst();
    }

    /** Returns the tree with the element at this position replaced. */
    Element replace(Element root, Element replacement) {
        if (indexes.isEmpty()) {
            return replacement;
        }
        return withSiblings(root, siblings -> siblings.set(indexes.getLast(), replacement));
    }

    /** Returns the tree without the element at this position, which must not be the root. */
    Element remove(Element root) {
        return withSiblings(root, siblings -> siblings.remove((int) indexes.getLast()));
    }

    /** Returns the tree with a child inserted at a position below this one, or else appended. */
    Element insert(Element root, int position, Element child) {
        List<Element> children = new ArrayList<>(in(root).children());
        children.add(Math.min(position, children.size()), child);
        return replace(root, in(root).withChildren(children));
    }

    /** Returns the position of the parent. This position must not be the root. */
    ElementPath parent() {
        return new ElementPath(indexes.subList(0, indexes.size() - 1));
    }

    private Element withSiblings(Element root, Consumer<List<Element>> change) {
        ElementPath parent = parent();
        List<Element> siblings = new ArrayList<>(parent.in(root).children());
        change.accept(siblings);
        return parent.replace(root, parent.in(root).withChildren(siblings));
    }

    private ElementPath child(int index) {
        List<Integer> longer = new ArrayList<>(indexes);
        longer.add(index);
        return new ElementPath(longer);
    }

    private Node toDom(Element element, Document document) {
        org.w3c.dom.Element node = document.createElement(element.name());
        element.attributes().forEach(node::setAttribute);
        node.setUserData(KEY, this, null);
        for (int i = 0; i < element.children().size(); i++) {
            node.appendChild(child(i).toDom(element.children().get(i), document));
        }
        return node;
    }

    private static Document emptyDocument() {
        try {
            return DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder().newDocument();
        } catch (ParserConfigurationException unavailable) {
            throw new IllegalStateException(unavailable);
        }
    }
}
