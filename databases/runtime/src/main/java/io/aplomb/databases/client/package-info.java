/** The work on a database with the client programs of its engine: shells, dumps and imports. */
@NullMarked
package io.aplomb.databases.client;

import org.jspecify.annotations.NullMarked;
