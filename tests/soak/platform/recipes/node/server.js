const pool = new (require("pg").Pool)({ connectionString: process.env.DATABASE_URL });
require("express")()
  .get("/", async (_, response) => response.send("rows: " + (await pool.query("SELECT 0 AS n")).rows[0].n))
  .put("/upload", (request, response) => request.pipe(require("fs").createWriteStream("uploads/note")).on("close", () => response.end()))
  .get("/upload", (_, response) => response.sendFile(__dirname + "/uploads/note"))
  .listen(process.env.PORT);
