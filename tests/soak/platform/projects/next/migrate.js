const pool = new (require("pg").Pool)({ connectionString: process.env.DATABASE_URL });
pool.query("CREATE TABLE IF NOT EXISTS sessions (token text PRIMARY KEY, name text)").then(() => pool.end());
