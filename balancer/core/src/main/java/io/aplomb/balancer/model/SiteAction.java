package io.aplomb.balancer.model;

import io.aplomb.balancer.expr.facts.VariableName;
import io.aplomb.balancer.expr.log.LogFormat;
import java.util.List;
import java.util.Map;

/**
 * Request action that only the translation of nginx.conf generates: files, error pages, internal
 * redirects and subrequests. An internal redirect continues with the rule after {@link Start}.
 */
public sealed interface SiteAction {
    /** The decoded and normalized path: {@code $uri}. */
    String URI = "txn.uri";

    /** Set once the request may enter {@code internal} locations. */
    String INTERNAL = "txn.rewritten";

    /** The named location to which the request was redirected. */
    String NAMED = "txn.named";

    /** Set if the remaining directives of the server block are skipped. */
    String SKIP_SERVER = "txn.stop_server";

    /** Set in a subrequest. */
    String SUBREQUEST = "txn.subrequest";

    /** The result of {@link TestFile}: 1 or 0. */
    String TESTED = "txn.tested";

    /** The result of {@link ResolveRoot}: {@code $realpath_root}. */
    String REAL_ROOT = "txn.real_root";

    /** The name that {@code try_files} found below the alias of a regular expression location. */
    String ALIAS_SUFFIX = "txn.alias_suffix";

    /**
     * The first action of a request.
     *
     * @param locationVariables the variables that an internal redirect unsets
     */
    record Start(List<VariableName> locationVariables) implements SiteAction {
        public Start {
            locationVariables = List.copyOf(locationVariables);
        }
    }

    /**
     * Sets the pages for later errors.
     *
     * @param recursive {@code recursive_error_pages}
     */
    record UseErrorPages(Map<Integer, ErrorPage> byStatus, boolean recursive)
            implements SiteAction {
        public static final UseErrorPages NONE = new UseErrorPages(Map.of(), false);

        public UseErrorPages {
            byStatus = Map.copyOf(byStatus);
        }
    }

    /**
     * An {@code error_page}.
     *
     * @param target a path, a named location or a URL
     * @param sentStatus the status for the client, or 0 for the target's own
     */
    record ErrorPage(LogFormat target, int sentStatus) {}

    /** Responds with the error page or the built-in page of a status, which may be a redirect. */
    record Fail(int status, List<Reply.Field> fields) implements SiteAction {
        public Fail {
            fields = List.copyOf(fields);
        }
    }

    /** Responds with the built-in page of a status, whatever {@code error_page} says. */
    record Page(int status) implements SiteAction {}

    /** {@code return} with a text. */
    record Respond(int status, LogFormat body, MediaTypes types) implements SiteAction {}

    /** Selects the location again, after {@code rewrite} has changed the path. */
    record SearchAgain() implements SiteAction {}

    /** A file test of {@code if}; the operator is f, d, e or x. */
    record TestFile(char operator, LogFormat path) implements SiteAction {}

    /** Resolves the symbolic links in the document root. */
    record ResolveRoot(LogFormat root) implements SiteAction {}

    /**
     * {@code try_files}.
     *
     * @param fallback the last argument, which is used if {@code status} is 0
     */
    record TryFiles(DocumentRoot root, List<Candidate> candidates, Candidate fallback, int status)
            implements SiteAction {
        public TryFiles {
            candidates = List.copyOf(candidates);
        }
    }

    /**
     * An argument of {@code try_files}.
     *
     * @param name the name, without the slash that marks a directory
     * @param computed whether the name has variables
     */
    record Candidate(LogFormat name, boolean computed, boolean directory) {}

    /**
     * Applies the {@code .htaccess} files on the way to a file.
     *
     * @param root the server's document root, at which the way begins if the file is below it
     * @param directory the directory at which it begins otherwise
     */
    record CheckHtaccess(
            LogFormat root,
            LogFormat directory,
            LogFormat file,
            LogFormat requestLine,
            LogFormat client,
            LogFormat scheme)
            implements SiteAction {}

    /** Responds with a file, a directory's index file or its listing. */
    record Serve(FileSettings settings) implements SiteAction {}

    /** {@code auth_request}, with its {@code auth_request_set} lines. */
    record Authorize(String uri, Map<VariableName, LogFormat> assignments) implements SiteAction {
        public Authorize {
            assignments = Map.copyOf(assignments);
        }
    }

    /**
     * Precedes the edits of a request for its servers.
     *
     * @param interceptsErrors {@code proxy_intercept_errors}
     * @param followsRedirect whether X-Accel-Redirect is obeyed
     * @param hidesRedirect whether an X-Accel-Redirect that is not obeyed is removed
     * @param sendsBody {@code proxy_pass_request_body}
     */
    record Pass(
            boolean interceptsErrors,
            boolean followsRedirect,
            boolean hidesRedirect,
            boolean sendsBody)
            implements SiteAction {}

    /**
     * Computes the parameters of a FastCGI request.
     *
     * @param withHeaders whether the request's fields are added, except those that a parameter of
     *     the same name replaces
     */
    record SetParameters(List<Parameter> parameters, boolean withHeaders) implements SiteAction {
        public SetParameters {
            parameters = List.copyOf(parameters);
        }
    }

    /**
     * A {@code fastcgi_param}.
     *
     * @param maxParents the number of {@code ..} segments that the value may have
     */
    record Parameter(String name, LogFormat value, boolean omittedIfEmpty, int maxParents) {}
}
