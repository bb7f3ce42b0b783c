#!/bin/sh
# Adds Debian's Redmine to the release.
set -eu
tar -C /usr/share/redmine -ch --exclude ./instances --exclude ./Gemfile.lock --exclude ./config/database.yml . | tar x
mkdir -p instances/default/config
cp config/database.yml instances/default/config
bundle install --local
