/**
 * The rules of Apache's {@code .htaccess} files that keep a client from getting a file. They are
 * evaluated as Apache httpd 2.4 does with {@code AllowOverride All}. Texts hold bytes, one per
 * character.
 */
@NullMarked
package io.aplomb.balancer.htaccess;

import org.jspecify.annotations.NullMarked;
