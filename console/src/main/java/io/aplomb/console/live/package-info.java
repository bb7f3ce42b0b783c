/**
 * Live status: one sampler shared by all viewers, changes as JSON Patch, and the history for plots.
 */
@NullMarked
package io.aplomb.console.live;

import org.jspecify.annotations.NullMarked;
