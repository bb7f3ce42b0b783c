/** The part of the daemon that runs this node's members of replica sets. */
@NullMarked
package io.aplomb.databases.node;

import org.jspecify.annotations.NullMarked;
