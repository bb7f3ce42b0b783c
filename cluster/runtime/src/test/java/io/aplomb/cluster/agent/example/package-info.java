@NullMarked
package io.aplomb.cluster.agent.example;

import org.jspecify.annotations.NullMarked;
