-- The table of postgresql.sql, for MariaDB. Galera replicates only InnoDB tables.
CREATE TABLE IF NOT EXISTS registration (
    number bigint AUTO_INCREMENT PRIMARY KEY,
    request uuid NOT NULL UNIQUE,
    degree varchar(8) NOT NULL CHECK (degree IN ('master', 'doctorat')),
    family_name text NOT NULL,
    given_name text NOT NULL,
    email varchar(254) NOT NULL,
    subject text NOT NULL,
    received_at timestamp(6) NOT NULL DEFAULT current_timestamp(6),
    file_name text NOT NULL,
    file_bytes integer NOT NULL,
    file mediumblob,
    stored_as text,
    CHECK ((stored_as IS NULL) <> (file IS NULL)),
    UNIQUE (email, degree)
) ENGINE = InnoDB AUTO_INCREMENT = 1001 CHARACTER SET utf8mb4 COLLATE utf8mb4_bin
