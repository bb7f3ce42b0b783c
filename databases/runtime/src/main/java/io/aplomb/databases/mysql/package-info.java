/** The engines MariaDB and MySQL, with GTIDs and semi-synchronous replication. */
@NullMarked
package io.aplomb.databases.mysql;

import org.jspecify.annotations.NullMarked;
