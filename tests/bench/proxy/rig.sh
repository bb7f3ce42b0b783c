# shellcheck shell=bash disable=SC2034,SC2154 # shares variables with the scripts that source it
# Shared by `run` and `profile`: the origin, the proxies and the load of each scenario. Source it in bash with $here set.
# Every proxy is pinned to one core with one thread; origin and load generator share the other.
root=$(cd "$here/../../.." && pwd)
: "${connections:=64}"

for tool in wrk h2load nginx openssl python3 taskset; do
  command -v "$tool" >/dev/null || { echo "bench: $tool is needed and absent" >&2; exit 1; }
done
out=$here/out/$(date +%Y%m%d-%H%M%S)
mkdir -p "$out"
proxy_core=0 load_core=1
hertz=$(getconf CLK_TCK)
pids=()
stop_all() { for pid in "${pids[@]}"; do kill "$pid" 2>/dev/null || true; done; wait 2>/dev/null || true; }
trap stop_all EXIT

# The origin serves three response sizes and a check page from memory. The small one has a file's headers but is not a file:
# with sendfile, the origin and load generator would saturate their core first, and all proxies would score the same.
mkdir -p "$out/www" "$out/nginx"
head -c 10240 /dev/zero | tr '\0' x > "$out/www/10k"
head -c 1048576 /dev/zero | tr '\0' x > "$out/www/1m"
chmod -R a+rX "$here/out"
cat > "$out/origin.conf" <<EOF
daemon off; pid $out/nginx/origin.pid; error_log $out/nginx/origin.log; worker_processes 1;
events { worker_connections 4096; }
http { access_log off; sendfile on; tcp_nopush on; keepalive_requests 1000000000; open_file_cache max=16;
  client_body_temp_path $out/nginx/b; proxy_temp_path $out/nginx/p; fastcgi_temp_path $out/nginx/f;
  uwsgi_temp_path $out/nginx/u; scgi_temp_path $out/nginx/s;
  server { listen 127.0.0.1:19080 backlog=4096; listen 127.0.0.1:19079 http2;
    root $out/www; location = /health { return 200 ok; }
    location = /small { add_header Last-Modified 'Thu, 01 Jan 2026 00:00:00 GMT'; add_header ETag '"6955b900-c"';
      add_header Accept-Ranges bytes; return 200 'hello, world'; } } }
EOF
cat > "$out/nginx.conf" <<EOF
daemon off; pid $out/nginx/proxy.pid; error_log $out/nginx/proxy.log; worker_processes 1;
events { worker_connections 4096; }
http { access_log off; keepalive_requests 1000000000;
  client_body_temp_path $out/nginx/pb; proxy_temp_path $out/nginx/pp; fastcgi_temp_path $out/nginx/pf;
  uwsgi_temp_path $out/nginx/pu; scgi_temp_path $out/nginx/ps;
  upstream o { server 127.0.0.1:19080; keepalive 256; keepalive_requests 1000000000; }
  server { listen 127.0.0.1:19083 backlog=4096;
    location / { proxy_pass http://o; proxy_http_version 1.1; proxy_set_header Connection ""; proxy_buffering on; } }
  upstream lean { server 127.0.0.1:19078; keepalive 256; keepalive_requests 1000000000; }
  server { listen 127.0.0.1:19143 backlog=4096;
    location / { proxy_pass http://lean; proxy_http_version 1.1; proxy_set_header Connection ""; proxy_buffering on; } } }
EOF
# Both file servers read the same site, with the settings of Debian's nginx.conf and without a log.
head -c 1024 /dev/zero | tr '\0' x > "$out/www/1k"
head -c 102400 /dev/zero | tr '\0' x > "$out/www/100k"
files_configuration() { # PORT
  cat <<EOF
daemon off; master_process off; pid $out/nginx/files-$1.pid; error_log $out/nginx/files-$1.log;
events { worker_connections 4096; }
http { access_log off; sendfile on; tcp_nopush on; keepalive_requests 1000000000; include /etc/nginx/mime.types;
  client_body_temp_path $out/nginx/fb; proxy_temp_path $out/nginx/fp; fastcgi_temp_path $out/nginx/ff;
  server { listen 127.0.0.1:$1 backlog=4096; root $out/www; location / { try_files \$uri \$uri/ =404; } } }
EOF
}
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=bench -days 2 -keyout - \
  > "$out/site.pem" 2> "$out/openssl.log"
cat > "$out/report.lua" <<'EOF'
function done(summary, latency)
  local e = summary.errors
  print("figures", summary.requests, e.connect + e.read + e.write + e.status + e.timeout,
    latency:percentile(50), latency:percentile(99), latency:percentile(99.9))
end
EOF

# HTTP port of each proxy. Offsets: TCP mode +10, statistics +20, TLS +30, splicing +40, HTTP/2 to the origin +50,
# the lean.c origin +60 (in TCP mode +70), splicing in HTTP mode +80, with and without buffering +90.
declare -A pid port=([haproxy]=19081 [aplomb]=19082 [nginx]=19083 [relay]=19084 [nginx-files]=19085 [aplomb-files]=19086)
configuration() { # PORT
  cat <<EOF
global
    maxconn 10500
    maxpipes 256
    no strict-limits # idle clients need no second descriptor
    nbthread 1
    tune.pipesize 262144
defaults
    mode http
    timeout connect 5s
    timeout client 50s
    timeout server 50s
frontend web
    bind 127.0.0.1:$1
    bind 127.0.0.1:$(($1 + 30)) ssl crt $out/site.pem alpn h2,http/1.1 curves X25519:P-256
    default_backend origin
backend origin
    balance roundrobin
    option httpchk GET /health
    http-reuse always
    server o1 127.0.0.1:19080 check
    server o2 127.0.0.1:19080 check
listen copied
    mode tcp
    bind 127.0.0.1:$(($1 + 10))
    server o1 127.0.0.1:19080 check
listen spliced
    mode tcp
    bind 127.0.0.1:$(($1 + 40))
    option splice-response
    server o1 127.0.0.1:19080
listen spliced-bodies
    bind 127.0.0.1:$(($1 + 80))
    option splice-response
    server o1 127.0.0.1:19080
listen multiplexed
    bind 127.0.0.1:$(($1 + 50))
    http-reuse always
    server o1 127.0.0.1:19079 proto h2
frontend lean
    bind 127.0.0.1:$(($1 + 60))
    default_backend lean
backend lean
    balance roundrobin
    http-reuse always
    server o1 127.0.0.1:19078
    server o2 127.0.0.1:19078
listen lean-copied
    mode tcp
    bind 127.0.0.1:$(($1 + 70))
    server o1 127.0.0.1:19078
listen bodies
    bind 127.0.0.1:$(($1 + 90))
    $([ "$1" != "${port[aplomb]}" ] || echo 'http-request set-buffering on if { query buffered }')
    http-reuse always
    use_backend sink if { path /upload }
    server o1 127.0.0.1:19080
backend sink
    server o1 127.0.0.1:19077
listen stats
    bind 127.0.0.1:$(($1 + 20))
    stats enable
    stats uri /
EOF
}
await_port() {
  for _ in $(seq 600); do
    if (exec 3<>"/dev/tcp/127.0.0.1/$1") 2>/dev/null; then return 0; fi
    sleep 0.1
  done
  echo "bench: nobody listens on port $1, see $out" >&2
  exit 1
}
start() { # NAME
  local command
  case $1 in
    nginx) command=(nginx -c "$out/nginx.conf") ;;
    relay) cc -O2 -o "$out/relay" "$here/relay.c"; command=("$out/relay" "${port[relay]}" 19080) ;;
    haproxy) command=(haproxy -db -f "$out/$1.cfg") ;;
    aplomb) command=("$root/aplomb" proxy -db -f "$out/$1.cfg") ;;
    nginx-files) command=(nginx -c "$out/$1.conf") ;;
    aplomb-files) command=("$root/aplomb" proxy -f "$out/$1.conf") ;;
  esac
  case $1 in *-files) files_configuration "${port[$1]}" > "$out/$1.conf" ;; esac
  case $1 in haproxy | aplomb) configuration "${port[$1]}" > "$out/$1.cfg" ;; esac
  APLOMB_JAVA_OPTS="-Xlog:gc:file=$out/$1.gc.log ${APLOMB_JAVA_OPTS:-}" \
    taskset -c $proxy_core "${command[@]}" > "$out/$1.log" 2>&1 &
  pids+=($!)
  pid[$1]=$!
  await_port "${port[$1]}"
}
taskset -c $load_core nginx -c "$out/origin.conf" & pids+=($!)
await_port 19080

by_wrk() { # SECONDS URL [OPTION ...]
  taskset -c $load_core wrk -t1 -c"$connections" -d"$1s" -s "$out/report.lua" -H 'Host: bench' "${@:2}" |
    awk '$1 == "figures" { print $2, $3, $4, $5, $6 }'
}
by_h2load() { # SECONDS URL; as many streams as wrk has connections
  taskset -c $load_core h2load -c $(((connections + 7) / 8)) -m 8 -D "$1" "$2" |
    awk '$1 == "requests:" { print $8, $10, 0, 0, 0 }'
}
# s_time prints r for a resumed handshake and * for a full one; the kind that was not requested counts as an error. It runs
# up to a second longer than requested.
by_s_time() { # SECONDS PORT -new|-reuse
  for _ in 1 2 3 4; do
    taskset -c $load_core openssl s_time -connect "127.0.0.1:$2" -www /small -time "$1" "$3" |
      awk '/^[r*]+$/ { print gsub(/r/, ""), length($0) }' &
  done | awk -v kind="$3" '{ resumed += $1; full += $2 } END { print resumed + full, kind == "-new" ? resumed : full, 0, 0, 0 }'
}
# Runs fifteen times as long as requested, so that visits have time to end and the heap to fill.
by_crowd() { # SECONDS PORT
  [ -x "$out/crowd" ] || cc -O2 -o "$out/crowd" "$here/crowd.c"
  taskset -c $load_core "$out/crowd" "$2" $((15 * $1))
}
by_lean() { # SECONDS PORT
  [ -x "$out/lean" ] || cc -O2 -o "$out/lean" "$here/lean.c"
  taskset -c $load_core "$out/lean" "$2" 19078 "$connections" "$1"
}
by_post() { # SECONDS URL
  { cat "$out/report.lua"; echo 'wrk.method = "POST"; wrk.body = string.rep("x", 1024)'; } > "$out/post.lua"
  by_wrk "$1" "$2" -s "$out/post.lua"
}
load() { # NAME SCENARIO SECONDS -> requests, errors, then p50, p99 and p99.9 in us (0 if the tool does not report them)
  local at=${port[$1]}
  case $2 in
    small | 10k | 1m) by_wrk "$3" "http://127.0.0.1:$at/$2" ;;
    file-1k | file-10k | file-100k | file-1m) by_wrk "$3" "http://127.0.0.1:$at/${2#file-}" ;;
    close) by_wrk "$3" "http://127.0.0.1:$at/small" -H 'Connection: close' ;;
    lean) by_lean "$3" $((at + 60)) ;;
    lean-tcp) by_lean "$3" $((at + 70)) ;;
    crowd) by_crowd "$3" "$at" ;;
    tcp) by_wrk "$3" "http://127.0.0.1:$((at + 10))/small" ;;
    tcp-1m) by_wrk "$3" "http://127.0.0.1:$((at + 10))/1m" ;;
    splice-1m) by_wrk "$3" "http://127.0.0.1:$((at + 40))/1m" ;;
    http-splice-1m) by_wrk "$3" "http://127.0.0.1:$((at + 80))/1m" ;;
    tls) by_wrk "$3" "https://127.0.0.1:$((at + 30))/small" ;;
    tls-1m) by_wrk "$3" "https://127.0.0.1:$((at + 30))/1m" ;;
    tls-full) by_s_time "$3" $((at + 30)) -new ;;
    tls-resumed) by_s_time "$3" $((at + 30)) -reuse ;;
    h2) by_h2load "$3" "https://127.0.0.1:$((at + 30))/small" ;;
    h2-server) by_wrk "$3" "http://127.0.0.1:$((at + 50))/small" ;;
    post) by_post "$3" "http://127.0.0.1:$((at + 90))/small" ;;
    post-buffered) by_post "$3" "http://127.0.0.1:$((at + 90))/small?buffered" ;;
    upload) taskset -c $load_core "$here/upload" $((at + 90)) 19077 /upload "$3" ;;
    upload-buffered) taskset -c $load_core "$here/upload" $((at + 90)) 19077 '/upload?buffered' "$3" ;;
    *) echo "bench: no scenario $2" >&2; exit 1 ;;
  esac
}
# Warms up in short runs like the rounds: the JIT compiler must see connections open and close, or it recompiles in round one.
warm_up() { # NAME SCENARIO SECONDS
  local end=$((SECONDS + $3))
  # A few thousand connections leave that path cold and the compiler busy for minutes, so open many of them first.
  case $1:$2 in
    aplomb:small | aplomb:lean) load "$1" close $((($3 + 2) / 3)) > /dev/null ;;
    aplomb:tcp) by_wrk $((($3 + 2) / 3)) "http://127.0.0.1:$((port[$1] + 10))/small" -H 'Connection: close' > /dev/null ;;
  esac
  while [ $SECONDS -lt $end ]; do load "$1" "$2" $(($3 < 2 ? 1 : 2)) > /dev/null; done
}
ticks() { # CPU time of all threads of a process and its children, in clock ticks
  local total=0 p
  for p in $1 $(pgrep -P "$1" || true); do
    total=$((total + $(sed 's/.*) //' "/proc/$p/stat" | awk '{print $12 + $13}')))
  done
  echo $total
}
