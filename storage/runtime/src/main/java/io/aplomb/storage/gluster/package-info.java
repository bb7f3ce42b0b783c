/** GlusterFS and NFS-Ganesha on this machine: their commands, processes and files. */
@NullMarked
package io.aplomb.storage.gluster;

import org.jspecify.annotations.NullMarked;
