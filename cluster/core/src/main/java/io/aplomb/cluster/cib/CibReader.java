package io.aplomb.cluster.cib;

import io.aplomb.base.Diagnostics;
import io.aplomb.cluster.model.Element;
import java.util.Optional;

/**
 * Parser for a cluster information base (CIB). Never throws on invalid input; it reports problems
 * and their positions as diagnostics.
 *
 * <p>What Pacemaker's schema rejects is an error: a duplicate id, a dangling reference or an
 * invalid score. If the document disables the schema ({@code validate-with="none"}), these are
 * warnings. What Pacemaker ignores is a warning.
 *
 * <p>Source: the schemas of Pacemaker 2.1.5 (pacemaker-3.9.rng and its includes).
 */
public final class CibReader {

    private CibReader() {}

    /**
     * Parses, validates and upgrades a CIB ({@link CibUpgrade#toCurrent}). Returns empty on error.
     *
     * @param file the file name for diagnostics
     */
    public static Optional<Element> read(String text, String file, Diagnostics diagnostics) {
        return readAsWritten(text, file, diagnostics).map(CibUpgrade::toCurrent);
    }

    /** Parses a part of a CIB without validating it. Returns empty if it is not well-formed XML. */
    public static Optional<Element> readFragment(
            String text, String file, Diagnostics diagnostics) {
        return XmlTree.parse(text, file, diagnostics).map(XmlTree::root);
    }

    /** Parses and validates a CIB without upgrading it. Returns empty on error. */
    public static Optional<Element> readAsWritten(
            String text, String file, Diagnostics diagnostics) {
        Optional<XmlTree> tree = XmlTree.parse(text, file, diagnostics);
        if (tree.isEmpty()) {
            return Optional.empty();
        }
        boolean valid = new CibChecks(tree.get(), diagnostics).check();
        return valid ? Optional.of(tree.get().root()) : Optional.empty();
    }
}
