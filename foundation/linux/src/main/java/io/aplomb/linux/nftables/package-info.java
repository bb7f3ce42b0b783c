/**
 * Netlink client for nf_tables, with atomic changes to tables, chains, rules, sets and maps
 * (nft(8), {@code <linux/netfilter/nf_tables.h>}).
 *
 * <p>A {@link io.aplomb.linux.nftables.Batch} lists the changes and {@link
 * io.aplomb.linux.nftables.NfTables} applies them.
 */
@NullMarked
package io.aplomb.linux.nftables;

import org.jspecify.annotations.NullMarked;
