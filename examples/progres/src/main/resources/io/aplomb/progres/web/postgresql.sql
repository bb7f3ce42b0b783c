-- One row for each student and degree. "request" is the client's key: a request that comes again changes nothing.
CREATE TABLE IF NOT EXISTS registration (
    number bigint GENERATED ALWAYS AS IDENTITY (START WITH 1001) PRIMARY KEY,
    request uuid NOT NULL UNIQUE,
    degree text NOT NULL CHECK (degree IN ('master', 'doctorat')),
    family_name text NOT NULL,
    given_name text NOT NULL,
    email text NOT NULL,
    subject text NOT NULL,
    received_at timestamptz NOT NULL DEFAULT now(),
    file_name text NOT NULL,
    file_bytes integer NOT NULL,
    file bytea,
    stored_as text CHECK ((stored_as IS NULL) <> (file IS NULL)), -- the name on the shared volume
    UNIQUE (email, degree)
);
