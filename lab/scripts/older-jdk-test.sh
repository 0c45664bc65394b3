#!/usr/bin/env bash
# older-jdk-test.sh CHECKOUT: tests Maven on a machine whose only JDK is too old. Uses a JDK 17 to 24 of this machine, or else Debian's 21.
set -euo pipefail
here=$1
# shellcheck source=all.sh
. "$here/lab/scripts/all.sh"
work=$(mktemp -d)
trap 'rm -rf -- "$work"' EXIT

older=$(grep -lsE '^JAVA_VERSION="(1[7-9]|2[0-4])\b' /usr/lib/jvm/*/release | head -n 1) || :
older=${older%/release}
if [[ -z $older ]]; then
    ensure_unpacked older-jdk openjdk-21-jdk-headless openjdk-21-jre-headless
    older=$(compgen -G "$unpacked/usr/lib/jvm/java-21-openjdk-*")
fi
export JAVA_HOME=$older PATH=$older/bin:$PATH
cd -- "$here"

# expect STATUS TEXT COMMAND...
expect() {
    local output status=0
    output=$("${@:3}" 2>&1 </dev/null) || status=$?
    [[ $status == "$1" && $output == *"$2"* ]] || die "${*:3}: expected the exit status $1 and the text '$2', but got $status and:" "$output"
}

say "./mvnw uses JDK 25 although JAVA_HOME is $older"
expect 0 'BUILD SUCCESS' ./mvnw --batch-mode --non-recursive -Dquick validate

say "plain mvn starts, and says what to install"
mvn=$(./mvnw --batch-mode --version | sed -n 's/^Maven home: //p')/bin/mvn
expect 0 "runtime: $(readlink -f "$older")" "$mvn" --version
expect 1 "$jdk_needed" "$mvn" --batch-mode --offline verify

say "./mvnw prints only that line if it can neither find nor install JDK 25"
mkdir "$work/lab"
cp -r mvnw .mvn "$work/"
cp -r lab/scripts "$work/lab/"
sed -i 's,/usr/lib/jvm/\*,,; s,command -v \(apt-get\|micromamba\),false,; s,^root_demo_home=.*,root_demo_home=/nowhere,' "$work"/lab/scripts/{common,jdk,unpack}.sh
output=$(PGBATON_CACHE=$work/cache "$work/mvnw" verify 2>&1) && die "./mvnw succeeded without JDK 25."
[[ $output == "$jdk_needed" ]] || die "./mvnw printed something else without JDK 25:" "$output"
