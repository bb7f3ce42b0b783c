# The files of a usual project of each framework, reduced to what the rules read. The manual's recipes are their results.
Rails:
  config/application.rb: class Application < Rails::Application
  config/routes.rb: get "up" => "rails/health#show"
  config/database.yml: "migrations_paths: db/queue_migrate"
  .ruby-version: ruby-3.3.8
  Gemfile: source "https://rubygems.example"
  Gemfile.lock: "    pg (1.6.0)\n    propshaft (1.2.0)\n    puma (7.0.0)\n    solid_queue (1.2.0)\n"
Django:
  manage.py: os.environ.setdefault("DJANGO_SETTINGS_MODULE", "shop.settings")
  shop/settings.py: MEDIA_URL = "media/"
  shop/urls.py: '    path("admin/", admin.site.urls),'
  requirements.txt: Django==5.2
Laravel:
  artisan: ""
  composer.json: '{"require": {"php": "^8.2"}}'
  composer.lock: ""
  bootstrap/app.php: "health: '/up',"
  database/migrations/0001_create_jobs_table.php: ""
Symfony:
  bin/console: ""
  composer.json: '{"require": {"symfony/framework-bundle": "7.*", "doctrine/orm": "^3", "doctrine/doctrine-migrations-bundle": "^3"}}'
  composer.lock: ""
WordPress:
  wp-includes/version.php: "$wp_version = '6.8';"
Spring Boot:
  pom.xml: org.springframework.boot spring-boot-starter-actuator org.postgresql
  mvnw: ""
Strapi:
  package.json: '{"dependencies": {"@strapi/strapi": "5", "pg": "8"}}'
  package-lock.json: ""
Next.js:
  package.json: '{"dependencies": {"next": "16.0.0"}}'
  package-lock.json: ""
Node.js:
  package.json: '{"scripts": {"build": "tsc", "start": "node server.js", "migrate": "knex migrate:latest"}, "dependencies": {"pg": "8"}}'
  package-lock.json: ""
  server.js: 'multer({dest: "uploads/"}); app.get("/health", check);'
PHP:
  index.php: ""
