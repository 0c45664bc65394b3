#!/usr/bin/env bash
# java-home.sh: prints the directory of a JDK 25 or later for ./mvnw, and installs one if this machine has none.
set -euo pipefail
here=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")/../.." && pwd)
# shellcheck source=common.sh
. "$here/lab/scripts/common.sh"
# shellcheck source=toolbox.sh
. "$here/lab/scripts/toolbox.sh"
# shellcheck source=unpack.sh
. "$here/lab/scripts/unpack.sh"
# shellcheck source=jdk.sh
. "$here/lab/scripts/jdk.sh"
ensure_jdk
printf '%s\n' "$jdk"
