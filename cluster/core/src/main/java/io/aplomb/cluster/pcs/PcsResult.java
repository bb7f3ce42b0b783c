package io.aplomb.cluster.pcs;

import io.aplomb.cluster.model.Element;
import java.util.List;

/**
 * The result of a pcs command. Immutable.
 *
 * <p>Lines for standard error are ready to print: they start with {@code Error: }, {@code Warning:
 * } or {@code Deprecation Warning: }, or have no prefix if they are notes.
 */
public sealed interface PcsResult {

    /**
     * The command changed the CIB; exit code 0. The version attributes ({@code epoch} ...) are
     * unchanged, because the caller increments them when it stores the CIB.
     *
     * @param output the text for standard output, with line endings
     * @param warnings the lines for standard error
     */
    record Changed(Element cib, String output, List<String> warnings) implements PcsResult {
        /** Copies the list. */
        public Changed {
            warnings = List.copyOf(warnings);
        }
    }

    /**
     * The command only printed text, or had nothing to change; exit code 0.
     *
     * @param output the text for standard output, with line endings
     * @param warnings the lines for standard error
     */
    record Printed(String output, List<String> warnings) implements PcsResult {
        /** Copies the list. */
        public Printed {
            warnings = List.copyOf(warnings);
        }
    }

    /**
     * The command failed; exit code 1.
     *
     * @param errors the lines for standard error, including earlier warnings
     */
    record Refused(List<String> errors) implements PcsResult {
        /** Copies the list. */
        public Refused {
            errors = List.copyOf(errors);
        }
    }

    /**
     * The command needs the running cluster to act. For a CIB from a file, the only such requests
     * are to read or write files or to show the status.
     *
     * @param warnings the lines for standard error, printed before any other output
     */
    record Delegated(RuntimeRequest request, List<String> warnings) implements PcsResult {
        /** Copies the list. */
        public Delegated {
            warnings = List.copyOf(warnings);
        }
    }
}
