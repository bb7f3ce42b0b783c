name: Strapi
if: {package.json: '"@strapi/strapi"\s*:'}
rules:
  - use: npm
  - application:
      build: "{{prepare}}{{manager}} run build && mkdir -p database/migrations"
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
        ADMIN_EMAIL: admin@example.org
        ADMIN_PASSWORD: "{{ask:admin-password}}"
    note: if the site has no administrator, it gets the one of ADMIN_EMAIL; put your own address there
  - if: {package.json: '"pg"\s*:'}
    database: postgresql
    let: {client: postgres}
  - if: {package.json: '"mysql2?"\s*:'}
    database: mariadb
    let: {client: mysql}
  - if: {Procfile: '^\s*release\s*:(?!.*install\.cjs)', $client: ""}
    refuse: "Strapi's first visitor would become its administrator; begin this command with: node .aplomb/install.cjs &&"
  - if: {Procfile: '^\s*web\s*:(?!.*install\.cjs)'}
    unless: {$client: ""}
    refuse: "Strapi's first visitor would become its administrator; begin this command with: node .aplomb/install.cjs && exec"
  - if: {$client: ""}
    application:
      release: node .aplomb/install.cjs
      command: npm start
      environment: {DATABASE_CLIENT: "{{client}}", DATABASE_USERNAME: "${DATABASE_USER}"}
  - unless: {$client: ""}
    sqlite: true
    application:
      command: node .aplomb/install.cjs && exec npm start
      shared: [data]
      environment: {DATABASE_CLIENT: sqlite, DATABASE_FILENAME: data/data.db}
    note: for a replicated database and several instances, run 'npm install pg' before 'aplomb init'
  - if: {config/server.ts: ""}
    let: {suffix: ts, export: export default}
  - let: {suffix: js, export: module.exports =}
    files:
      .aplomb/install.cjs: |
        // Creates the tables and the administrator before the site is served, because Strapi would let its first visitor become one.
        const { existsSync } = require('node:fs');
        const { resolve } = require('node:path');
        const { createStrapi } = require('@strapi/strapi');

        async function install({ ADMIN_EMAIL: email, ADMIN_PASSWORD: password }) {
          const strapi = await createStrapi({ distDir: resolve(existsSync('tsconfig.json') ? 'dist' : '.') }).load();
          const users = strapi.service('admin::user');
          if (!(await users.exists())) {
            if (!email || !password) throw new Error('the variables ADMIN_EMAIL and ADMIN_PASSWORD must be set');
            const role = await strapi.service('admin::role').getSuperAdmin();
            await users.create({ email: email.toLowerCase(), password, firstname: 'Admin', isActive: true, registrationToken: null, roles: [role.id] });
          }
          await strapi.destroy();
        }

        install(process.env).then(() => process.exit(0), (error) => { console.error(error); process.exit(1); });
      config/env/production/server.{{suffix}}: |
        // Strapi runs behind the platform's balancer.
        {{export}} ({ env }) => ({ url: env('PUBLIC_URL'), proxy: { koa: true } });
      config/env/production/admin.{{suffix}}: |
        // A platform without HTTPS cannot set a secure cookie.
        {{export}} ({ env }) => ({ auth: { cookie: { secure: env('PUBLIC_URL', '').startsWith('https:') } } });
