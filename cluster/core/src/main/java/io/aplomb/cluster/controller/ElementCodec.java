package io.aplomb.cluster.controller;

import io.aplomb.cluster.model.Element;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Binary codec for element trees, used for the replicated log and its snapshots.
 *
 * <p>An element is encoded as its name, attributes, line and children. Numbers have a variable
 * length, and a repeated string is replaced by its index. Pure.
 */
final class ElementCodec {
    private static final byte FORMAT = 1;
    private static final int MAX_DEPTH = 200;

    private ElementCodec() {}

    /** Encodes a tree. */
    public static byte[] encode(Element element) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeByte(FORMAT);
            new Writer(out).element(element);
        } catch (IOException impossible) {
            throw new IllegalStateException(impossible);
        }
        return bytes.toByteArray();
    }

    /**
     * Decodes a tree.
     *
     * @throws IllegalArgumentException if the bytes are malformed
     */
    public static Element decode(byte[] bytes) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
            byte format = in.readByte();
            if (format != FORMAT) {
                throw new IllegalArgumentException("unknown format " + format);
            }
            return new Reader(in, bytes.length).element(0);
        } catch (IOException | IndexOutOfBoundsException damaged) {
            throw new IllegalArgumentException("damaged: " + damaged.getMessage(), damaged);
        }
    }

    private static final class Writer {
        private final DataOutputStream out;
        private final Map<String, Integer> known = new HashMap<>();

        Writer(DataOutputStream out) {
            this.out = out;
        }

        void element(Element element) throws IOException {
            text(element.name());
            number(element.attributes().size());
            for (Map.Entry<String, String> attribute : element.attributes().entrySet()) {
                text(attribute.getKey());
                text(attribute.getValue());
            }
            number(element.line());
            number(element.children().size());
            for (Element child : element.children()) {
                element(child);
            }
        }

        private void text(String text) throws IOException {
            Integer number = known.get(text);
            if (number != null) {
                number(number + 1);
                return;
            }
            known.put(text, known.size());
            number(0);
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            number(bytes.length);
            out.write(bytes);
        }

        private void number(int value) throws IOException {
            int rest = value;
            while ((rest & ~0x7f) != 0) {
                out.writeByte((rest & 0x7f) | 0x80);
                rest >>>= 7;
            }
            out.writeByte(rest);
        }
    }

    private static final class Reader {
        private final DataInputStream in;
        private final int size;
        private final List<String> known = new ArrayList<>();

        Reader(DataInputStream in, int size) {
            this.in = in;
            this.size = size;
        }

        Element element(int depth) throws IOException {
            if (depth > MAX_DEPTH) {
                throw new IllegalArgumentException("more than " + MAX_DEPTH + " levels");
            }
            String name = text();
            int attributes = count();
            Map<String, String> pairs = new LinkedHashMap<>();
            for (int i = 0; i < attributes; i++) {
                String key = text();
                pairs.put(key, text());
            }
            int line = number();
            int children = count();
            List<Element> inside = new ArrayList<>();
            for (int i = 0; i < children; i++) {
                inside.add(element(depth + 1));
            }
            return new Element(name, pairs, inside, line);
        }

        private String text() throws IOException {
            int number = number();
            if (number > 0) {
                return known.get(number - 1);
            }
            byte[] bytes = in.readNBytes(count());
            String text = new String(bytes, StandardCharsets.UTF_8);
            known.add(text);
            return text;
        }

        /**
         * Reads a count. Each item takes at least one byte, so a valid count cannot exceed the
         * input size.
         */
        private int count() throws IOException {
            int count = number();
            if (count < 0 || count > size) {
                throw new IllegalArgumentException("invalid count " + count);
            }
            return count;
        }

        private int number() throws IOException {
            int value = 0;
            for (int shift = 0; shift < 35; shift += 7) {
                int next = in.readUnsignedByte();
                value |= (next & 0x7f) << shift;
                if ((next & 0x80) == 0) {
                    return value;
                }
            }
            throw new IllegalArgumentException("a number is longer than five bytes");
        }
    }
}
