/** What an operator should know about priorities and weights before they surprise him. */
@NullMarked
package io.aplomb.vip.vrrp.advice;

import org.jspecify.annotations.NullMarked;
