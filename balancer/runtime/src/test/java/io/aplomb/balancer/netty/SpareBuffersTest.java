package io.aplomb.balancer.netty;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SpareBuffersTest {

    private final UnpooledByteBufAllocator allocator = new UnpooledByteBufAllocator(true);
    private final SpareBuffers spares = new SpareBuffers();

    private long usedBytes() {
        return allocator.metric().usedDirectMemory() + allocator.metric().usedHeapMemory();
    }

    @AfterEach
    void nothingStaysAllocated() {
        spares.close();
        assertThat(usedBytes()).isZero();
    }

    @Test
    void buffer_released_isReusedEmpty() {
        ByteBuf first = spares.forRead(allocator, 64).writeInt(1);
        first.release();

        ByteBuf second = spares.forRead(allocator, 64);

        assertThat(second).isSameAs(first);
        assertThat(second.writableBytes()).isEqualTo(64);
        second.release();
    }

    @Test
    void retainedMemory_afterALongRound_isBounded() {
        for (int i = 0; i < 2 * SpareBuffers.MAX_SMALL; i++) {
            spares.forWrite(allocator, 10).release();
        }

        assertThat(usedBytes()).isEqualTo(SpareBuffers.MAX_SMALL * SpareBuffers.SMALL_BYTES);
    }

    @Test
    void bytes_unsentToASlowPeer_areNeverOverwritten() {
        Random random = new Random(1);
        Deque<ByteBuf> unsent = new ArrayDeque<>();
        int taken = 0;
        for (int number = 0; number < 10_000; number++) {
            if (random.nextInt(3) == 0) {
                spares.startRound();
            }
            int bytes = random.nextInt(8) == 0 ? 4096 : 64;
            ByteBuf lent =
                    random.nextBoolean()
                            ? spares.forRead(allocator, bytes)
                            : spares.forWrite(allocator, bytes);
            assertThat(lent.writableBytes()).isGreaterThanOrEqualTo(bytes);
            unsent.add(lent.writeInt(number).retainedSlice());
            lent.release();
            while (unsent.size() > random.nextInt(8)) {
                ByteBuf oldest = unsent.remove();
                assertThat(oldest.readInt()).isEqualTo(taken++);
                oldest.release();
            }
        }
        unsent.forEach(ByteBuf::release);
    }
}
