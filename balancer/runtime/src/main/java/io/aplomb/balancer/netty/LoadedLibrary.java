package io.aplomb.balancer.netty;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/**
 * Lookup of non-exported functions in a loaded shared library, using the symbol table of its file
 * (elf(5), 64-bit, little-endian). Returns an address only if the code in memory is identical to
 * the code in the file. Thread-safe.
 */
final class LoadedLibrary {
    // Offsets in Elf64_Ehdr, Elf64_Shdr and Elf64_Sym.
    private static final int E_SHOFF = 0x28;
    private static final int E_SHNUM = 0x3C;
    private static final int SH_TYPE = 4;
    private static final int SH_OFFSET = 0x18;
    private static final int SH_SIZE = 0x20;
    private static final int SH_LINK = 0x28;
    private static final int ST_VALUE = 8;
    private static final int ST_SIZE = 16;

    private static final int SECTION_BYTES = 64;
    private static final int SYMBOL_BYTES = 24;
    private static final int SHT_SYMTAB = 2;

    /** Smallest page size. The first page holds the layout of the library and its build ID. */
    private static final int PAGE_BYTES = 4096;

    private final ByteBuffer file;
    private final long base;

    private LoadedLibrary(byte[] file, long base) {
        this.file = ByteBuffer.wrap(file).order(ByteOrder.LITTLE_ENDIAN);
        this.base = base;
    }

    /**
     * Returns the library, or empty if it is not loaded.
     *
     * @param name prefix of the file name under which it was loaded
     * @param file the content of the library file, which is trusted as much as its code
     */
    static Optional<LoadedLibrary> find(String name, byte[] file) throws IOException {
        return Files.readAllLines(Path.of("/proc/self/maps"), StandardCharsets.ISO_8859_1).stream()
                .filter(line -> line.contains("/" + name) && line.matches("\\S+ r... 0+ .*"))
                .map(line -> Long.parseUnsignedLong(line, 0, line.indexOf('-'), 16))
                .map(base -> new LoadedLibrary(file, base))
                .filter(library -> library.matchesFile(0, PAGE_BYTES))
                .findFirst();
    }

    /**
     * Returns the function's address, or empty if the symbol is missing or the table was stripped.
     */
    Optional<MemorySegment> function(String name) {
        for (int index = 0; index < file.getChar(E_SHNUM); index++) {
            if (file.getInt(section(index) + SH_TYPE) == SHT_SYMTAB) {
                return function((name + "\0").getBytes(StandardCharsets.US_ASCII), section(index));
            }
        }
        return Optional.empty();
    }

    private Optional<MemorySegment> function(byte[] name, int table) {
        int names = number(section(file.getInt(table + SH_LINK)) + SH_OFFSET);
        int first = number(table + SH_OFFSET);
        int end = first + number(table + SH_SIZE);
        for (int symbol = first; symbol < end; symbol += SYMBOL_BYTES) {
            int from = names + file.getInt(symbol);
            if (Arrays.equals(
                    name,
                    0,
                    name.length,
                    file.array(),
                    from,
                    Math.min(from + name.length, file.limit()))) {
                int offset = number(symbol + ST_VALUE);
                return matchesFile(offset, number(symbol + ST_SIZE))
                        ? Optional.of(MemorySegment.ofAddress(base + offset))
                        : Optional.empty();
            }
        }
        return Optional.empty();
    }

    private boolean matchesFile(int offset, int sizeBytes) {
        return sizeBytes > 0
                && offset + sizeBytes <= file.limit()
                && MemorySegment.ofAddress(base + offset)
                        .reinterpret(sizeBytes)
                        .asByteBuffer()
                        .equals(file.slice(offset, sizeBytes));
    }

    private int section(int index) {
        return number(E_SHOFF) + index * SECTION_BYTES;
    }

    private int number(int offset) {
        return Math.toIntExact(file.getLong(offset));
    }
}
