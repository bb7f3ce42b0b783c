/** Warnings about VRRP priorities and weights whose effect may surprise an operator. */
@NullMarked
package io.aplomb.vip.vrrp.advice;

import org.jspecify.annotations.NullMarked;
