/** The recognition of a project's directory, by the rules in one data file for each framework. */
@NullMarked
package io.aplomb.platform.init.project;

import org.jspecify.annotations.NullMarked;
