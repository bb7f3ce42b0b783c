name: Strapi
if: {package.json: '"@strapi/strapi"\s*:'}
rules:
  - use: npm
  - application:
      build: "{{prepare}}{{manager}} run build && mkdir -p database/migrations"
      command: npm start
      shared: [public/uploads]
      health: /_health
      start-timeout: 300
      environment:
        HOST: 0.0.0.0
        PUBLIC_URL: "{{url}}"
        APP_KEYS: "{{random:app-key}}"
        API_TOKEN_SALT: "{{random:api-token-salt}}"
        ADMIN_JWT_SECRET: "{{random:admin-jwt-secret}}"
        TRANSFER_TOKEN_SALT: "{{random:transfer-token-salt}}"
        JWT_SECRET: "{{random:jwt-secret}}"
        ENCRYPTION_KEY: "{{random:encryption-key}}"
        STRAPI_TELEMETRY_DISABLED: true
    note: the first visitor of /admin creates the administrator, so open that page as soon as apply has ended
  - if: {package.json: '"pg"\s*:'}
    database: postgresql
    let: {client: postgres}
  - if: {package.json: '"mysql2?"\s*:'}
    database: mariadb
    let: {client: mysql}
  - if: {$client: ""}
    application: {environment: {DATABASE_CLIENT: "{{client}}", DATABASE_USERNAME: "${DATABASE_USER}"}}
  - unless: {$client: ""}
    sqlite: true
    application: {shared: [data], environment: {DATABASE_CLIENT: sqlite, DATABASE_FILENAME: data/data.db}}
    note: for a replicated database and several instances, run 'npm install pg' before 'aplomb init'
  - if: {config/server.ts: ""}
    let: {suffix: ts, export: export default}
  - let: {suffix: js, export: module.exports =}
    files:
      config/env/production/server.{{suffix}}: |
        // Strapi runs behind the platform's balancer.
        {{export}} ({ env }) => ({ url: env('PUBLIC_URL'), proxy: { koa: true } });
      config/env/production/admin.{{suffix}}: |
        // A platform without HTTPS cannot set a secure cookie.
        {{export}} ({ env }) => ({ auth: { cookie: { secure: env('PUBLIC_URL', '').startsWith('https:') } } });
