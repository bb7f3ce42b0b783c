package io.aplomb.cache.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BlockAllocatorTest {
    private static final int SIZE_BYTES = 4 * BlockAllocator.MAX_BLOCK_BYTES;

    @Test
    void randomOperations_comparedWithABitMap_neverOverlap_andLoseNoSpace() {
        SplittableRandom random = new SplittableRandom(1);
        BlockAllocator allocator = new BlockAllocator(SIZE_BYTES);
        BitSet taken = new BitSet();
        List<StorageFile.Block> blocks = new ArrayList<>();
        for (int step = 0; step < 5000; step++) {
            int size = BlockAllocator.MIN_BLOCK_BYTES << random.nextInt(9);
            int offset = random.nextInt(SIZE_BYTES / size) * size;
            if (random.nextInt(3) == 0 && !blocks.isEmpty()) {
                StorageFile.Block block = blocks.remove(random.nextInt(blocks.size()));
                allocator.free(block.offset(), block.sizeBytes());
                taken.clear((int) block.offset(), (int) block.offset() + block.sizeBytes());
                continue;
            } else if (random.nextBoolean()) {
                offset = (int) allocator.allocate(size);
                assertThat(
                                offset < 0
                                        ? IntStream.range(0, SIZE_BYTES / size)
                                                .noneMatch(i -> isFree(taken, i * size, size))
                                        : isFree(taken, offset, size))
                        .isTrue();
            } else {
                boolean free = isFree(taken, offset, size);
                assertThat(allocator.claim(offset, size)).isEqualTo(free);
                offset = free ? offset : -1;
            }
            if (offset >= 0) {
                taken.set(offset, offset + size);
                blocks.add(new StorageFile.Block(offset, size));
            }
        }
    }

    private static boolean isFree(BitSet taken, int offset, int size) {
        return taken.get(offset, offset + size).isEmpty();
    }
}
