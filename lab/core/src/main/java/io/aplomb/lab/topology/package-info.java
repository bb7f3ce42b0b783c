/** Lab topologies: the machines, networks, files and services read from a topology file. */
@NullMarked
package io.aplomb.lab.topology;

import org.jspecify.annotations.NullMarked;
