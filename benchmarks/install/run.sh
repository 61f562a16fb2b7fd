#!/usr/bin/env bash
# Usage: run.sh BASELINE_COMMIT [FEED]
# Times `install` from a clone of the baseline and of HEAD. Given a feed, it also times the packaged tool.
set -euo pipefail
baseline=${1:?Usage: run.sh BASELINE_COMMIT [FEED]}
feed=${2:+$(realpath "$2")}
root=$(cd "$(dirname "$0")/../.." && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
# Build servers outlive the command, so their CPU time wouldn't be counted.
export MSBUILDDISABLENODEREUSE=1 UseSharedCompilation=false

for commit in "$baseline" "$(git -C "$root" rev-parse --short HEAD)"; do
    mkdir "$commit"
    git -C "$root" archive "$commit" | tar -x -C "$commit"
    dotnet build "$commit/src/Fundamentals.Cli" -c Release -p:RunAnalyzers=false >/dev/null
    TIMEFORMAT="install from a checkout of $commit: %0R s elapsed, %0U s user, %0S s system"
    time dotnet "$commit/artifacts/bin/Fundamentals.Cli/Fundamentals.Cli.dll" install --prefix "kernel-$commit" >/dev/null
done

[ -n "$feed" ] || exit 0
dotnet tool install Fundamentals.Cli --source "$feed" --tool-path tools >/dev/null
TIMEFORMAT="fundamentals install: %1R s"
time tools/fundamentals install --prefix kernel-tool >/dev/null
TIMEFORMAT="fundamentals init: %1R s"
time tools/fundamentals init >/dev/null
TIMEFORMAT="fundamentals serve, until the first page: %1R s"
tools/fundamentals serve --port 5059 >/dev/null &
server=$!
time until curl --silent --fail --output /dev/null http://localhost:5059/; do
    kill -0 "$server"
    sleep 0.05
done
kill "$server"
