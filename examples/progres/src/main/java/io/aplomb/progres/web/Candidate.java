package io.aplomb.progres.web;

/** An applicant and the degree applied for. */
record Candidate(
        Degree degree, String familyName, String givenName, String email, String subject) {}
