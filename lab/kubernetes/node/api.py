"""A minimal client of the Kubernetes API, run in the directory that contains the cluster's certificates."""

import http.client
import json
import socket
import ssl

NODE = socket.gethostname()
PATHS = {
    "pods": "/api/v1/pods",
    "namespaces": "/api/v1/namespaces",
    "policies": "/apis/networking.k8s.io/v1/networkpolicies",
    "claims": "/api/v1/persistentvolumeclaims",
    "volumes": "/api/v1/persistentvolumes",
}
tls = ssl.create_default_context(cafile="ca.crt")
tls.load_cert_chain("admin.crt", "admin.key")


def call(method, path, body=None):
    api = http.client.HTTPSConnection("172.31.77.10", 6443, context=tls, timeout=25)
    api.request(method, path, json.dumps(body) if body else None, {"Content-Type": "application/json"})
    answer = api.getresponse()
    if answer.status >= 300:
        raise OSError(f"{method} {path}: {answer.read().decode()}")
    return answer
