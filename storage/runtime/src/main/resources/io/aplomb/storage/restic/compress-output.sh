# shellcheck shell=bash
# Runs the command from $2 on, and compresses its output. dd counts the uncompressed bytes in the file $1.
# With --rsyncable and no overlap, a change of the input changes about one job (-B) of the output, so restic still finds the unchanged parts.
set -o pipefail
"${@:2}" | LC_ALL=C dd bs=1M status=progress 2>"$1" | zstd -q -1 -T0 --rsyncable -B512K --zstd=ovlog=1
