#!/bin/sh
# build.sh DIRECTORY: builds etcd and etcdctl in the versions that go.mod pins. Go downloads a newer compiler if it needs one.
set -eu
cd -- "$(dirname -- "$0")"
export CGO_ENABLED=0 GOTOOLCHAIN=auto GOFLAGS='-buildvcs=false -trimpath -modcacherw'
go build -ldflags='-s -w' -o "$1/etcd" go.etcd.io/etcd/server/v3
go build -ldflags='-s -w' -o "$1/etcdctl" go.etcd.io/etcd/etcdctl/v3
