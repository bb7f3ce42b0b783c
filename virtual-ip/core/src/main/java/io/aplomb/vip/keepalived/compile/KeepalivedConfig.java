package io.aplomb.vip.keepalived.compile;

import io.aplomb.base.Diagnostic;
import io.aplomb.base.Diagnostics;
import io.aplomb.vip.keepalived.KeepalivedFiles;
import io.aplomb.vip.keepalived.LoadOptions;
import io.aplomb.vip.keepalived.syntax.ConfigReader;
import io.aplomb.vip.model.VrrpConfig;
import java.util.Comparator;
import java.util.List;

/**
 * Loader that turns {@code keepalived.conf} into a validated, immutable model. Stateless and
 * thread-safe.
 */
public final class KeepalivedConfig {

    private KeepalivedConfig() {}

    /**
     * Reads, compiles and validates a file and its includes. Invalid input never causes an
     * exception: all errors are in the result.
     *
     * @param path the file's path, as given to {@code -f}
     * @param files access to the file and to those it references
     */
    public static LoadResult load(String path, KeepalivedFiles files, LoadOptions options) {
        Diagnostics diagnostics = new Diagnostics();
        ConfigReader.Tree tree = ConfigReader.read(path, files, options, diagnostics);
        VrrpConfig config = new Compiler(files, options, diagnostics).compile(tree.root());
        return new LoadResult(
                diagnostics.hasErrors() ? null : config,
                inFileOrder(diagnostics.all(), tree.files()));
    }

    private static List<Diagnostic> inFileOrder(List<Diagnostic> found, List<String> files) {
        Comparator<Diagnostic> byFile =
                Comparator.comparingInt(diagnostic -> files.indexOf(diagnostic.position().file()));
        return found.stream().sorted(byFile.thenComparing(Diagnostic::position)).toList();
    }
}
