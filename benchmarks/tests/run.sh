#!/usr/bin/env bash
# Usage: run.sh BASELINE_COMMIT
# Times the README's test command in fresh clones of the baseline and of HEAD.
set -euo pipefail
commit=${1:?Usage: run.sh BASELINE_COMMIT}
root=$(cd "$(dirname "$0")/../.." && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# Usage: measure COMMIT. Prints the seconds.
measure() (
    clone=$(mktemp -d "$work/XXXX")
    git clone --quiet --no-checkout "$root" "$clone"
    cd "$clone"
    git checkout --quiet "$(git -C "$root" rev-parse "$1")"
    # Downloads aren't timed, and neither run may find a warm compiler.
    { dotnet restore && rm -rf artifacts && dotnet build-server shutdown; } >&2
    SECONDS=0
    # A background job ignores Ctrl-C, which some tests send to the programs that they start.
    env --default-signal=INT dotnet test -c Release >&2 || exit
    echo "$SECONDS"
)

baseline=$(measure "$commit")
current=$(measure HEAD)
awk -v before="$baseline" -v now="$current" \
    'BEGIN { printf "Baseline %d s, current %d s, ratio %.2f\n", before, now, now / before }'
