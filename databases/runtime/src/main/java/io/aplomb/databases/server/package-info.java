/** The interface of a database engine, and the code that the engines share. */
@NullMarked
package io.aplomb.databases.server;

import org.jspecify.annotations.NullMarked;
