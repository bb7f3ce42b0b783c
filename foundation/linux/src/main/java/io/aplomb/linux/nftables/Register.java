package io.aplomb.linux.nftables;

import io.aplomb.base.Check;

/**
 * Register that passes data between expressions. The kernel has sixteen four-byte slots, and a
 * value occupies as many consecutive slots as it needs.
 *
 * @param slot index of the first slot, 0 to 15
 */
public record Register(int slot) {

    private static final int SLOTS = 16;
    private static final int SLOTS_PER_LARGE_REGISTER = 4;

    /** NFT_REG_1 and NFT_REG32_00 of {@code enum nft_registers}. */
    private static final int FIRST_LARGE = 1;

    private static final int FIRST_SMALL = 8;

    public Register {
        Check.argument(slot >= 0 && slot < SLOTS, "register slot must be 0 to 15");
    }

    /**
     * Returns the kernel's register number. Like nft(8), prefers the 16-byte register if one starts
     * at this slot.
     */
    int number() {
        return slot % SLOTS_PER_LARGE_REGISTER == 0
                ? FIRST_LARGE + slot / SLOTS_PER_LARGE_REGISTER
                : FIRST_SMALL + slot;
    }
}
