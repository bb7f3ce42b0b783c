package io.aplomb.balancer.routing.rules;

import io.aplomb.balancer.model.FileSettings;
import io.aplomb.balancer.routing.files.FileContent;
import io.aplomb.balancer.routing.files.Lookup;
import io.aplomb.balancer.routing.files.OpenFile;
import io.aplomb.balancer.site.ByteRange;
import io.aplomb.balancer.site.FileValidators;
import io.aplomb.base.Check;
import io.aplomb.http.FieldName;
import io.aplomb.http.HttpDate;
import io.aplomb.http.HttpHead;
import io.aplomb.http.HttpMethod;
import io.aplomb.http.StatusText;
import io.aplomb.linux.FileCalls;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The response with an open file, subject to the request's conditions and ranges.
 *
 * @param compressed whether the file is the one that {@code gzip_static} found
 */
record FileResponse(
        SiteRequest request,
        FileSettings settings,
        OpenFile file,
        long sizeBytes,
        FileValidators validators,
        boolean compressed) {
    private static final FieldName RANGE = FieldName.of("Range");
    private static final FieldName CONTENT_RANGE = FieldName.of("Content-Range");
    private static final FieldName ACCEPT_RANGES = FieldName.of("Accept-Ranges");
    private static final ThreadLocal<HttpDate> DATES = ThreadLocal.withInitial(HttpDate::new);
    private static final int OK = 200;
    private static final int NOT_MODIFIED = 304;

    static FileResponse of(
            SiteRequest request, FileSettings settings, Lookup found, boolean compressed) {
        FileCalls.Status status = Check.present(found.status(), "status");
        return new FileResponse(
                request,
                settings,
                Check.present(found.file(), "file"),
                status.sizeBytes(),
                FileValidators.of(
                        status.sizeBytes(),
                        status.modifiedSecond(),
                        settings.validation().hasEtag()),
                compressed);
    }

    Verdict respond() {
        int status = request.site().statusOr(OK);
        HttpHead head = request.head();
        if (status != OK || request.site().isSubrequest()) {
            return whole(status);
        }
        if (validators.failsPrecondition(head)) {
            return request.fail(412);
        }
        if (validators.isUnchanged(head, settings.validation().ifModifiedSince())) {
            start(NOT_MODIFIED, "");
            return send(List.of());
        }
        Optional<List<ByteRange>> ranges =
                head.contains(RANGE) && settings.maxRanges() > 0 && validators.allowsRange(head)
                        ? ByteRange.parse(head.firstValue(RANGE), sizeBytes, settings.maxRanges())
                        : Optional.empty();
        return ranges.isEmpty() ? whole(OK) : partial(ranges.get());
    }

    private Verdict whole(int status) {
        HttpHead response = start(status, type());
        if (status == OK && settings.maxRanges() > 0 && !compressed) {
            response.add(ACCEPT_RANGES, "bytes");
        }
        return send(List.of(new FileContent.Part("", new ByteRange(0, sizeBytes))));
    }

    private Verdict partial(List<ByteRange> ranges) {
        if (ranges.isEmpty()) {
            request.addField(CONTENT_RANGE.toString(), "bytes */" + sizeBytes);
            return request.fail(416);
        }
        if (ranges.size() == 1) {
            start(206, type()).add(CONTENT_RANGE, ranges.getFirst().contentRange(sizeBytes));
            return send(List.of(new FileContent.Part("", ranges.getFirst())));
        }
        String boundary = "%020d".formatted(request.stream().nextRandom() >>> 1);
        List<FileContent.Part> parts = new ArrayList<>();
        for (ByteRange range : ranges) {
            String fields =
                    "\r\n--%s\r\nContent-Type: %s\r\nContent-Range: %s\r\n\r\n"
                            .formatted(boundary, type(), range.contentRange(sizeBytes));
            parts.add(new FileContent.Part(fields, range));
        }
        parts.add(new FileContent.Part("\r\n--" + boundary + "--\r\n", new ByteRange(0, 0)));
        start(206, "multipart/byteranges; boundary=" + boundary);
        return send(parts);
    }

    private String type() {
        return request.typeOr(settings.types().of(request.uri()));
    }

    private HttpHead start(int status, String type) {
        HttpHead response = request.stream().responseBuffer();
        response.startResponse(1, status, StatusText.of(status));
        if (!type.isEmpty()) {
            response.add(FieldName.CONTENT_TYPE, type);
        }
        if (status == OK || status == 206 || status == NOT_MODIFIED) {
            response.add(FieldName.LAST_MODIFIED, DATES.get().format(validators.modifiedSecond()));
        }
        if (!validators.etag().isEmpty()) {
            response.add(FieldName.ETAG, validators.etag());
        }
        if (compressed && status != NOT_MODIFIED) {
            response.add(FieldName.CONTENT_ENCODING, "gzip");
        }
        request.addFieldsTo(response);
        return response;
    }

    private Verdict send(List<FileContent.Part> parts) {
        long lengthBytes = 0;
        for (FileContent.Part part : parts) {
            lengthBytes += part.lengthBytes();
        }
        boolean headOnly = request.stream().clientMethod() == HttpMethod.HEAD;
        return new Verdict.File(new FileContent(file, headOnly ? List.of() : parts, lengthBytes));
    }
}
