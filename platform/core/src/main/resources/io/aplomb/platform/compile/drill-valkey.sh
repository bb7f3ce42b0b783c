# shellcheck shell=sh
# Runs an empty Valkey that saves nothing, on the port $REDIS_PORT. Each byte of the password is written as an escape sequence.
server=$(command -v valkey-server || command -v redis-server) || exit;
printf 'requirepass "%s"\n' "$(printf %s "$REDIS_PASSWORD" | od -An -v -tx1 | tr -d '\n' | sed 's/ /\\x/g')" |
  "$server" - --bind 127.0.0.1 --port "$REDIS_PORT" --save '' --dir /
