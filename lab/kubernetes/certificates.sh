# Creates the cluster's certificate authority, certificates and kubeconfig files.
# shellcheck shell=bash

make_certificates() {
    local node
    cd "$state" || return
    certify ca /CN=kube
    certify server /CN=kube-apiserver "subjectAltName=DNS:localhost,DNS:kubernetes.default.svc,IP:127.0.0.1,IP:10.96.0.1,IP:$api"
    certify admin /O=system:masters/CN=admin
    kubeconfig admin "127.0.0.1:$api_port" >kubeconfig
    kubeconfig admin "$api:6443" >admin.kubeconfig
    for node in $(nodes); do
        certify "$node" "/O=system:nodes/CN=system:node:$node"
        kubeconfig "$node" "$api:6443" >"$node.kubeconfig"
    done
    chmod go= ./*kubeconfig ./*.key
}

# certify NAME SUBJECT [EXTENSION]
certify() {
    local key=(ec -pkeyopt ec_paramgen_curve:prime256v1) signed=()
    [[ $1 != admin ]] || key=(rsa:2048) # some clients support only RSA keys
    [[ $1 == ca ]] || signed=(-CA ca.crt -CAkey ca.key -addext "basicConstraints=critical,CA:FALSE")
    openssl req -x509 -newkey "${key[@]}" -nodes -days 3650 -subj "$2" -keyout "$1.key" -out "$1.crt" "${signed[@]}" ${3:+-addext "$3"}
}

# kubeconfig USER HOST:PORT
kubeconfig() {
    cat <<END
apiVersion: v1
kind: Config
current-context: kube
contexts: [{name: kube, context: {cluster: kube, user: $1}}]
clusters: [{name: kube, cluster: {server: "https://$2", certificate-authority-data: $(base64 -w0 ca.crt)}}]
users: [{name: $1, user: {client-certificate-data: $(base64 -w0 "$1.crt"), client-key-data: $(base64 -w0 "$1.key")}}]
END
}
