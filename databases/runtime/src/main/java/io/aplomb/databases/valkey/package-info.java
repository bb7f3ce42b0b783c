/** The engine for Valkey and Redis. */
@NullMarked
package io.aplomb.databases.valkey;

import org.jspecify.annotations.NullMarked;
