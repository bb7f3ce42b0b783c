# The stores that the libraries of a Node.js project imply. The project reads DATABASE_URL and REDIS_URL.
rules:
  - if: {prisma/schema.prisma: 'provider\s*=\s*"postgres'}
    database: postgresql
  - if: {prisma/schema.prisma: 'provider\s*=\s*"mysql"'}
    database: mariadb
  - if: {package.json: '"(pg|postgres|pg-promise)"\s*:'}
    database: postgresql
  - if: {package.json: '"(mysql2?|mariadb)"\s*:'}
    database: mariadb
  # A framework can bring the driver.
  - if: {.env .env.example: '^DATABASE_URL=["'']?postgres'}
    unless: {$engine: ""}
    database: postgresql
  - if: {.env .env.example: '^DATABASE_URL=["'']?(mysql|mariadb)'}
    unless: {$engine: ""}
    database: mariadb
  - if: {package.json: '"(redis|ioredis|bull|bullmq)"\s*:'}
    valkey: true
  - if: {package.json: '"(mongoose|mongodb)"\s*:'}
    note: Aplomb runs no MongoDB; give the application the address of one in 'environment'
  - if: {package.json prisma/schema.prisma: '"(better-sqlite3|sqlite3)"\s*:|provider\s*=\s*"sqlite"'}
    unless: {$engine: ""}
    sqlite: true
    application: {shared: [data]}
    note: the file of SQLite must be in a directory of 'shared', and the script 'start' must run its migrations
  - if: {prisma/migrations/*/migration.sql: "", $engine: ""}
    application: {release: npx prisma migrate deploy}
  - if: {package.json: '"(?<migrate>(db:)?migrate)"\s*:', $engine: ""}
    application: {release: "npm run {{migrate}}"}
  - if: {"*.js *.mjs src/*.js src/*.ts routes/*.js lib/*.js lib/*.ts app/*/route.* app/api/*/route.*": '["''`](\./)?(?<uploads>(public/)?uploads?)[/"''`]'}
    application: {shared: ["{{uploads}}"]}
  - if: {package.json: '"(multer|formidable|busboy|express-fileupload|@fastify/multipart)"\s*:'}
    unless: {$uploads: ""}
    note: the project receives files; name the directory in which it stores them in 'shared'
  - if: {package.json: '"(express-session|cookie-session)"\s*:'}
    application: {environment: {SESSION_SECRET: "{{random:session-secret}}"}}
  - if: {package.json: '"express-session"\s*:'}
    unless: {package.json: '"(connect-(pg|redis|session|mongo|sqlite)[\w-]*|express-mysql-session)"\s*:'}
    application: {session-cookie: connect.sid}
    note: the sessions are in the memory of an instance, so a restart ends them; give express-session a store
