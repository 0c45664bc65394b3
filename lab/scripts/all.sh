# Loads the parts of the entry script. The caller has set $here to the checkout.
# shellcheck shell=bash
# shellcheck source=common.sh
. "$here/lab/scripts/common.sh"
# shellcheck source=toolbox.sh
. "$here/lab/scripts/toolbox.sh"
# shellcheck source=commit-guard.sh
. "$here/lab/scripts/commit-guard.sh"
# shellcheck source=unpack.sh
. "$here/lab/scripts/unpack.sh"
# shellcheck source=jdk.sh
. "$here/lab/scripts/jdk.sh"
# shellcheck source=build.sh
. "$here/lab/scripts/build.sh"
# shellcheck source=command.sh
. "$here/lab/scripts/command.sh"
# shellcheck source=unprivileged.sh
. "$here/lab/scripts/unprivileged.sh"
# shellcheck source=hosts.sh
. "$here/lab/scripts/hosts.sh"
