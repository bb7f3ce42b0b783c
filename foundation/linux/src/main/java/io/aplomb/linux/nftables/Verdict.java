package io.aplomb.linux.nftables;

/** Verdict on a packet (nft(8), VERDICT STATEMENTS). */
public sealed interface Verdict {

    /** Discards the packet silently. */
    record Drop() implements Verdict {}

    /** Passes the packet to the next hook. */
    record Accept() implements Verdict {}

    /** Evaluates another chain, and continues in this one if it issues no verdict. */
    record Jump(String chain) implements Verdict {}

    /** Evaluates another chain, and applies the base chain's policy if it issues no verdict. */
    record Goto(String chain) implements Verdict {}

    /** Returns to the calling chain. */
    record Return() implements Verdict {}

    /** Returns the kernel's NF_* or NFT_* code. */
    default int code() {
        return switch (this) {
            case Drop _ -> 0;
            case Accept _ -> 1;
            case Jump _ -> -3;
            case Goto _ -> -4;
            case Return _ -> -5;
        };
    }
}
