package io.aplomb.cache.vcl;

import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Objects;

/** The module {@code blob}, as described in vmod_blob(3). */
final class BlobModule {
    private static final String CODEC =
            "ENUM{IDENTITY|BASE64|BASE64URL|BASE64URLNOPAD|BASE64CF|HEX|URL}";
    private static final String DECODING = CODEC + " decoding=IDENTITY";
    private static final String ENCODING =
            CODEC + " encoding=IDENTITY, ENUM{LOWER|UPPER|DEFAULT} case=DEFAULT";

    static final Library LIBRARY =
            new Library()
                    .function(
                            "BLOB decode(" + DECODING + ", INT length=0, STRING encoded)",
                            (_, a) -> decode(a.text(0), a.integer(1), a.text(2)))
                    .function(
                            "STRING encode(" + ENCODING + ", BLOB blob)",
                            (_, a) -> encode(a.text(0), a.text(1), a.blob(2)))
                    .function(
                            "STRING transcode("
                                    + DECODING
                                    + ", "
                                    + ENCODING
                                    + ", INT length=0, STRING encoded)",
                            (_, a) ->
                                    encode(
                                            a.text(1),
                                            a.text(2),
                                            decode(a.text(0), a.integer(3), a.text(4))))
                    .function(
                            "BOOL same(BLOB, BLOB)",
                            (_, a) ->
                                    Objects.equals(a.nullable(0), a.nullable(1))
                                            || a.blob(0).length + a.blob(1).length == 0)
                    .function(
                            "BOOL equal(BLOB, BLOB)",
                            (_, a) -> MessageDigest.isEqual(a.blob(0), a.blob(1)))
                    .function("INT length(BLOB)", (_, a) -> (long) a.blob(0).length)
                    .function(
                            "BLOB sub(BLOB, BYTES length, BYTES offset=0)",
                            (_, a) -> sub(a.blob(0), a.integer(1), a.integer(2)))
                    .objects(
                            "blob(" + DECODING + ", STRING encoded)",
                            (_, a) -> decode(a.text(0), 0, a.text(1)),
                            new Library()
                                    .function("BLOB get()", (_, a) -> a.receiver(byte[].class))
                                    .function(
                                            "STRING encode(" + ENCODING + ")",
                                            (_, a) ->
                                                    encode(
                                                            a.text(0),
                                                            a.text(1),
                                                            a.receiver(byte[].class))));

    private BlobModule() {}

    private static byte[] decode(String codec, long length, String text) {
        byte[] bytes =
                BlobCodec.valueOf(codec)
                        .decode(
                                length > 0 && length < text.length()
                                        ? text.substring(0, (int) length)
                                        : text);
        if (bytes == null) {
            throw new VclFailure("blob: the text is not valid " + codec);
        }
        return bytes;
    }

    private static String encode(String name, String letterCase, byte[] bytes) {
        BlobCodec codec = BlobCodec.valueOf(name);
        if (!letterCase.equals("DEFAULT") && codec != BlobCodec.HEX && codec != BlobCodec.URL) {
            throw new VclFailure("blob: case " + letterCase + " is not allowed with " + name);
        }
        return codec.encode(bytes, letterCase.equals("UPPER"));
    }

    private static byte[] sub(byte[] bytes, long length, long offset) {
        if (offset < 0 || length < 0 || offset > bytes.length || length > bytes.length - offset) {
            throw new VclFailure("blob: the range is outside the blob");
        }
        return Arrays.copyOfRange(bytes, (int) offset, (int) (offset + length));
    }
}
