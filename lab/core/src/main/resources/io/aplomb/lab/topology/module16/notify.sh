#!/bin/bash
# Module 16's notify.sh: the state is its third argument. `systemctl start haproxy` is omitted because the lab has no systemd.
STATE=$3
log() {
  echo "[$(date '+%Y-%m-%d %H:%M:%S')] $*" >>/var/log/keepalived-notify.log
}
case $STATE in
  master) log "Becoming MASTER" ;;
  backup) log "Becoming BACKUP" ;;
  fault) log "Entering FAULT state" ;;
esac
