package io.aplomb.balancer.routing.rules;

import io.aplomb.balancer.expr.convert.PathText;
import io.aplomb.balancer.expr.log.LogFormat;
import io.aplomb.balancer.model.FileSettings;
import io.aplomb.balancer.routing.files.Directories;
import io.aplomb.balancer.routing.files.Lookup;
import io.aplomb.balancer.site.DirectoryPage;
import io.aplomb.http.FieldName;
import io.aplomb.http.HttpMethod;
import io.aplomb.linux.SystemCallException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.regex.Pattern;

/** The content handler of a location without servers: index files, listings and files. */
record FileServer(SiteRequest request, FileSettings settings) {
    /** An element of Accept-Encoding that names gzip with a quality above zero. */
    private static final Pattern ACCEPTS_GZIP =
            Pattern.compile("(?i)(?<![^, ])gzip *+(?:,|$|; *+q=(?:1|0\\.0*+[1-9]))");

    Verdict serve() {
        if (!request.isGetOrHead() && request.head().methodToken() != HttpMethod.POST) {
            return request.fail(405);
        }
        String path = request.render(settings.root().fileName());
        return request.uri().endsWith("/") ? directory(path) : file(path);
    }

    private Verdict directory(String path) {
        for (LogFormat index : settings.indexes()) {
            String name = request.render(index);
            if (name.startsWith("/")) {
                return request.redirect(name, request.head().query());
            }
            Lookup found = request.find(settings.root(), path + name);
            if (found == null) {
                return Verdict.Plain.PAUSE;
            }
            if (found.status() != null) {
                return request.redirect(request.uri() + name, request.head().query());
            }
            if (found.errno() != SystemCallException.ENOENT) {
                return missing(path + name, found);
            }
            Lookup directory = request.find(settings.root(), path);
            if (directory == null) {
                return Verdict.Plain.PAUSE;
            }
            if (directory.status() == null) {
                return missing(path + name, directory);
            }
        }
        return list(path);
    }

    private Verdict list(String path) {
        FileSettings.Listing listing = settings.listing();
        if (listing == null || !request.isGetOrHead() || !settings.root().contains(path)) {
            request.logError("directory index of \"" + PathText.encode(path) + "\" is forbidden");
            return request.fail(403);
        }
        String uri = request.uri();
        ZoneId zone = listing.localTime() ? request.stream().timeZone() : ZoneOffset.UTC;
        return request.await(
                () ->
                        Directories.list(path)
                                .map(all -> DirectoryPage.of(uri, all, listing.exactSizes(), zone))
                                .orElse(""),
                "",
                page ->
                        page.isEmpty()
                                ? request.fail(403)
                                : request.respond(200, "text/html", page));
    }

    private Verdict file(String path) {

        if (request.isGetOrHead() && settings.precompressed() != FileSettings.Precompressed.OFF) {
            Lookup compressed = request.find(settings.root(), path + ".gz");
            if (compressed == null) {
                return Verdict.Plain.PAUSE;
            }
            if (compressed.file() != null && wantsPrecompressed()) {
                if (settings.varies()
                        && settings.precompressed() == FileSettings.Precompressed.ON) {
                    request.addField("Vary", "Accept-Encoding");
                }
                return FileResponse.of(request, settings, compressed, true).respond();
            }
        }
        Lookup found = request.find(settings.root(), path);
        if (found == null) {
            return Verdict.Plain.PAUSE;
        }
        if (found.isDirectory() && found.errno() == 0) {
            String query = request.head().query();
            request.addField(
                    "Location",
                    PathText.encode(request.uri()) + "/" + (query.isEmpty() ? "" : "?" + query));
            return request.fail(301);
        }
        if (found.file() == null) {
            return missing(path, found);
        }
        return request.isGetOrHead()
                ? FileResponse.of(request, settings, found, false).respond()
                : request.fail(405);
    }

    private boolean wantsPrecompressed() {

        return settings.precompressed() == FileSettings.Precompressed.ALWAYS
                || ACCEPTS_GZIP
                        .matcher(request.head().firstValue(FieldName.ACCEPT_ENCODING))
                        .find();
    }

    private Verdict missing(String path, Lookup found) {
        int status = found.errorStatus();
        if (status != 404 || settings.logsMissing()) {
            request.logError(
                    "open() \"" + PathText.encode(path) + "\" failed (" + found.reason() + ")");
        }
        return request.fail(status);
    }
}
