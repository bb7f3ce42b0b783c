#!/bin/sh
# Adds Debian's Redmine to the release, with its attachments and imports in the shared files.
set -eu
tar -C /usr/share/redmine -ch --exclude ./instances --exclude ./Gemfile.lock --exclude ./config/database.yml . | tar x
mkdir -p instances/default/config instances/default/tmp "$FILES/attachments" "$FILES/imports"
cp config/database.yml instances/default/config
ln -sT "$FILES/attachments" instances/default/files
ln -sT "$FILES/imports" instances/default/tmp/imports
bundle install --local
