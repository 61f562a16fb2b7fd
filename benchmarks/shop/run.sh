#!/usr/bin/env bash
# Usage: run.sh
# Times the shop's tests in a new workspace, before and after the repairs. The happy path is the baseline.
set -euo pipefail
root=$(cd "$(dirname "$0")/../.." && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
dotnet run --project "$root/src/Fundamentals.Cli" -c Release -- init "$work" >/dev/null
cd "$work/shop"

# Usage: measure LABEL CLASS_PATTERN. Exit code 2 means that tests failed, as they should in the broken shop.
measure() {
    TIMEFORMAT="$1, $2: %1R s"
    time { dotnet test --no-build --filter-class "$2" >/dev/null || [ "$1 $?" = 'broken 2' ]; }
}

dotnet build >/dev/null
measure broken '*'
cp -R Repaired/. Shop
dotnet build >/dev/null
for pattern in '*HappyPath' '*Ticket'{01..12} '*'; do
    measure repaired "$pattern"
done
