@NullMarked
package io.aplomb.cluster.controller;

import org.jspecify.annotations.NullMarked;
