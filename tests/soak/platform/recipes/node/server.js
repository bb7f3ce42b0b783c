const pool = new (require("pg").Pool)({ connectionString: process.env.DATABASE_URL });
require("express")()
  .get("/", async (_, response) => response.send("rows: " + (await pool.query("SELECT 0 AS n")).rows[0].n))
  .listen(process.env.PORT);
