#!/bin/sh
# Written by Aplomb. DRBD runs it as its fence-peer and split-brain handler; see "aplomb volume".
directory=/run/aplomb-drbd/$DRBD_RESOURCE
if [ "$1" = split-brain ]; then
  mkdir -p "$directory" && : >"$directory/split-brain"
  exit
fi
# I/O is suspended until this script exits with 4, "the peer is outdated". The daemon writes the exit status into the
# request after the cluster has decided. The request outlasts a restart of the daemon, and a stop deletes it.
request=$(mktemp "$directory/request.XXXXXXXXXX") || exit 1
while [ -e "$request" ] && [ ! -s "$request" ]; do sleep 0.1; done
read -r status <"$request" || status=1
rm -f "$request"
exit "$status"
