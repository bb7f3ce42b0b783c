package io.aplomb.progres.web;

import java.time.Instant;

/**
 * A stored registration.
 *
 * @param number its public reference number
 */
record Registration(
        long number, Candidate candidate, Instant receivedAt, String fileName, int fileBytes) {}
