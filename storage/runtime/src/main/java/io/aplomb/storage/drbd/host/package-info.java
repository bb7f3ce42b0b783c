/** The programs and files of DRBD and of the kernel's NFS server. */
@NullMarked
package io.aplomb.storage.drbd.host;

import org.jspecify.annotations.NullMarked;
