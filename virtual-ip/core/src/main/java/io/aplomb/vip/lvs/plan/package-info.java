/**
 * Pure functions that translate a virtual server into IPVS or nftables configuration, or explain
 * why that is impossible.
 */
@NullMarked
package io.aplomb.vip.lvs.plan;

import org.jspecify.annotations.NullMarked;
