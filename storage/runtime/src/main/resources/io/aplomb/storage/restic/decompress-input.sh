# shellcheck shell=bash
# Decompresses the input for the command in the arguments.
set -o pipefail
zstd -q -d | "$@"
