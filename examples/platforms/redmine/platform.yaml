# Redmine with Sidekiq. First install Debian's redmine, redmine-pgsql, puma and ruby-sidekiq on node1 and node2, without a database.
name: redmine
machines: {node1: 192.0.2.11, node2: 192.0.2.12, node3: 192.0.2.13}
witness: node3
entry: {address: 192.0.2.100}
applications:
  redmine:
    on: [node1, node2]
    files: redmine
    build: sh build.sh
    shared: [instances/default/files, instances/default/tmp/imports]
    scratch: [instances/default, tmp, log, Gemfile.lock]
    release: bundle exec rake db:migrate redmine:load_default_data REDMINE_LANG=en
    command: bundle exec puma -p $PORT
    health: /login
    workers:
      sidekiq: bundle exec sidekiq -c 5 -q default -q mailers
    environment: {RAILS_ENV: production, RAILS_LOG_TO_STDOUT: 1, SECRET_KEY_BASE: "{secret:redmine-key}"}
database: {engine: postgresql, on: [node1, node2]}
valkey: {on: [node1, node2]}
files: {on: [node1, node2], disk: /srv/bricks, mount: /srv/shared}
