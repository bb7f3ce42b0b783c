const express = require("express");
const files = require("fs/promises");
const pool = new (require("pg").Pool)({ connectionString: process.env.DATABASE_URL }).on("error", console.error);

module.exports = express.Router()
  .use(require("cookie-session")({ secret: process.env.SESSION_SECRET }))
  .get("/", (_, response) => response.render("index", { title: "Notes" }))
  .get("/count", (_, response, next) => pool.query("SELECT 1 AS n").then((result) => response.json(result.rows), next))
  .post("/login", (request, response) => {
    if (request.body.password === "Lovelace-1815") request.session.name = request.body.name;
    response.end();
  })
  .get("/me", (request, response) => response.send(request.session.name))
  .post("/files/:name(\\w+)", require("body-parser").text(), (request, response, next) => request.session.name
    ? files.writeFile("public/uploads/" + request.params.name, request.body).then(() => response.send("/uploads/" + request.params.name), next)
    : response.sendStatus(403));
