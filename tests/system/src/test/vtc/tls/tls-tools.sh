# shellcheck shell=sh
# Helpers shared by the tls-*.vtc scripts. Source this file in their temporary directory.
set -e

# issue NAME ISSUER leaf|authority [options of openssl ca]: NAME.crt, NAME.key, and both in NAME.pem.
issue() {
    name=$1 issuer=$2 kind=$3
    shift 3
    [ -f "$name.key" ] || openssl ecparam -name prime256v1 -genkey -noout -out "$name.key"
    openssl req -new -key "$name.key" -subj /CN="${name%-rsa}" -out request
    signer="-cert $issuer.crt"
    [ "$name" != "$issuer" ] || signer=-selfsign
    # shellcheck disable=SC2086 # one or two words
    openssl ca -config ca.cnf -batch -notext $signer -keyfile "$issuer.key" -extensions "$kind" \
        -in request -out "$name.crt" "$@" 2>>ca.log
    cat "$name.crt" "$name.key" >"$name.pem"
}

# Creates the CA 'root' and its intermediate CA 'middle'.
authorities() {
    printf '%s\n' '[ca]' default_ca=own '[own]' database=index serial=serial new_certs_dir=. \
        default_md=sha256 default_days=9 default_crl_days=9 unique_subject=no policy=names \
        '[names]' commonName=supplied '[leaf]' basicConstraints=CA:false \
        '[authority]' basicConstraints=critical,CA:true >ca.cnf
    : >index
    echo 10 >serial
    issue root root authority
    issue middle root authority
}

# as ISSUER [options of openssl ca]
as() {
    issuer=$1
    shift
    openssl ca -config ca.cnf -cert "$issuer.crt" -keyfile "$issuer.key" "$@" 2>>ca.log
}

# ocsp NAME ISSUER FILE
ocsp() {
    openssl ocsp -index index -CA "$2.crt" -rsigner "$2.crt" -rkey "$2.key" -issuer "$2.crt" -cert "$1.crt" \
        -ndays 2 -no_nonce -noverify -respout "$3" >>ca.log
}

# ask SOCKET [options of openssl s_client]: prints the handshake and the response to one request.
ask() {
    socket=$1
    shift
    printf 'GET / HTTP/1.0\r\n\r\n' | openssl s_client -unix "$socket.sock" -ign_eof "$@" 2>&1 || true
}

# cli COMMAND [FILE with its payload]
cli() {
    if [ $# = 1 ]; then echo "$1"; else echo "$1 <<" && cat "$2" && echo; fi | socat -t 30 - unix:admin.sock
}

# has TEXT...: fails unless standard input contains every TEXT.
has() {
    cat >seen
    for wanted; do
        grep -aqF -e "$wanted" seen || { echo "missing: $wanted" && cat seen && return 1; }
    done
}
