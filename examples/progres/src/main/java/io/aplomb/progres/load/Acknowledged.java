package io.aplomb.progres.load;

/**
 * A registration that the service has confirmed.
 *
 * @param email the student's address, which is unique
 * @param number the assigned registration number
 */
record Acknowledged(String email, long number) {}
