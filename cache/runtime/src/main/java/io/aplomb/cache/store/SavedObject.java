package io.aplomb.cache.store;

import io.aplomb.cache.rules.Lifetime;
import io.aplomb.cache.rules.StoredHead;
import io.aplomb.cache.rules.Variant;
import io.aplomb.http.FieldName;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The record of a response in a {@link StorageFile}.
 *
 * @param sequence orders the variants of a key
 * @param blocks the segments of the body, of which all but the last are full
 */
record SavedObject(
        long sequence,
        CachedObject.Name name,
        CachedObject.Description description,
        Lifetime lifetime,
        long clearedBan,
        List<StorageFile.Block> blocks,
        Body.Summary body) {
    void writeTo(DataOutputStream out) throws IOException {
        out.writeLong(sequence);
        writeTexts(out, List.of(name.key(), name.url(), body.trailers()));
        writeDescription(out);
        for (long number :
                new long[] {
                    lifetime.originMs(),
                    lifetime.ttlMs(),
                    lifetime.graceMs(),
                    lifetime.errorMs(),
                    lifetime.keepMs(),
                    clearedBan,
                    body.lengthBytes(),
                    body.checksum()
                }) {
            out.writeLong(number);
        }
        out.writeInt(blocks.size());
        for (StorageFile.Block block : blocks) {
            out.writeLong(block.offset());
            out.writeInt(block.sizeBytes());
        }
    }

    static SavedObject readFrom(DataInputStream in) throws IOException {
        long sequence = in.readLong();
        List<String> texts = readTexts(in);
        CachedObject.Description description = readDescription(in);
        Lifetime lifetime =
                new Lifetime(
                        in.readLong(), in.readLong(), in.readLong(), in.readLong(), in.readLong());
        long clearedBan = in.readLong();
        Body.Summary body = new Body.Summary(in.readLong(), in.readLong(), texts.get(2));
        List<StorageFile.Block> blocks = new ArrayList<>();
        for (int i = in.readInt(); i > 0; i--) {
            blocks.add(new StorageFile.Block(in.readLong(), in.readInt()));
        }
        return new SavedObject(
                sequence,
                new CachedObject.Name(texts.get(0), texts.get(1)),
                description,
                lifetime,
                clearedBan,
                blocks,
                body);
    }

    private void writeDescription(DataOutputStream out) throws IOException {
        writeTexts(out, description.head().toTexts());
        writeTexts(
                out,
                description.unedited().equals(description.head())
                        ? List.of()
                        : description.unedited().toTexts());
        out.writeInt(description.variant().codings());
        out.writeInt(description.variant().values().size());
        for (Map.Entry<FieldName, List<String>> field : description.variant().values().entrySet()) {
            out.writeUTF(field.getKey().toString());
            writeTexts(out, field.getValue());
        }
        writeTexts(out, description.tags());
        out.writeBoolean(description.esi());
    }

    private static CachedObject.Description readDescription(DataInputStream in) throws IOException {
        StoredHead head = StoredHead.ofTexts(readTexts(in));
        List<String> unedited = readTexts(in);
        int codings = in.readInt();
        Map<FieldName, List<String>> values = new HashMap<>();
        for (int i = in.readInt(); i > 0; i--) {
            values.put(FieldName.of(in.readUTF()), readTexts(in));
        }
        return new CachedObject.Description(
                CachedObject.Kind.RESPONSE,
                head,
                unedited.isEmpty() ? head : StoredHead.ofTexts(unedited),
                new Variant(codings, values),
                Set.copyOf(readTexts(in)),
                in.readBoolean(),
                "");
    }

    static void writeTexts(DataOutputStream out, Collection<String> texts) throws IOException {
        out.writeInt(texts.size());
        for (String text : texts) {
            out.writeUTF(text);
        }
    }

    static List<String> readTexts(DataInputStream in) throws IOException {
        List<String> texts = new ArrayList<>();
        for (int i = in.readInt(); i > 0; i--) {
            texts.add(in.readUTF());
        }
        return texts;
    }
}
