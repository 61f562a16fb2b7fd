#!/usr/bin/env bash
# Usage: snapshot.sh COMMIT [CHECKOUT]
# Writes COMMIT.zip next to this script: that release's notebooks (without images), and a workspace that a learner
# has worked in.
# CHECKOUT is a checkout of COMMIT in which `dotnet build -c Release` has run. Without it, the script builds its own.
# The snapshot is committed so that the tests also work in shallow clones and source archives. Needs jq and zip.
set -euo pipefail
commit=${1:?Usage: snapshot.sh COMMIT [CHECKOUT]}
here=$(cd "$(dirname "$0")" && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
mkdir -p "$work/release" "$work/snapshot"
git -C "$here/../../.." archive "$commit" | tar -x -C "$work/release"
checkout=$(cd "${2:-$work/release}" && pwd)
if [ $# -eq 1 ]; then
    dotnet build "$checkout" -c Release
else
    git -C "$checkout" diff --stat --exit-code "$commit" -- . ':!tests'
fi
cd "$work/snapshot"

cli() { dotnet "$checkout/artifacts/bin/Fundamentals.Cli/Fundamentals.Cli.dll" "$@"; }

# Puts a solution's code into a cell of the workspace, and runs that notebook in place, which also saves the progress.
solve() {
    local notebook=$work/workspace/$1 cell=$2 solution=$3
    jq --arg cell "$cell" --arg solution "$solution" \
        --slurpfile solutions "$(dirname "$notebook")/solutions/${1##*/}" \
        '(.cells[] | select(.id == $cell)).source = ($solutions[0].cells[] | select(.id == $solution)).source' \
        "$notebook" >"$work/edited"
    mv "$work/edited" "$notebook"
    # The worker stops as soon as its input closes, so that stays open until it has reported.
    coproc worker { cli execute; }
    local input=${worker[1]} result
    jq -cn --arg path "$notebook" '{Notebook: $path, Result: $path, RecordsMutations: false}' >&"$input"
    result=$(grep -m 1 '^ended: ' <&"${worker[0]}")
    exec {input}>&-
    wait || true
    [ "$result" = 'ended: null' ]
}

# Fixes tickets 1 and 2, with one edited file and one new file, and checks the fixes with the release's own tests.
repair_shop() (
    cd "$work/workspace/shop"
    git apply "$here/shop-repairs.patch"
    dotnet test --filter-class '*HappyPath' '*Ticket01' '*Ticket02'
)

capture_workspace() {
    cli init "$work/workspace"
    solve 00-start-here.ipynb ex1-stub ex1-solution
    solve challenges/1-unique-ids.ipynb node stage1-solution
    echo "My notes" >>"$work/workspace/README.md"
    # A few untouched files stand for the rest, which would take megabytes.
    mkdir workspace
    tar -c -C "$work/workspace" .fundamentals/workspace.json {.,challenges}/.progress.json README.md setup.csx \
        00-start-here.ipynb 07-consensus.ipynb challenges/1-unique-ids.ipynb docs/glossary.md | tar -x -C workspace
    repair_shop
    tar -c -C "$work/workspace" --exclude={bin,obj,TestResults,tickets,Repaired} shop | tar -x -C workspace
}

cp -r "$work/release/notebooks" .
find notebooks -name '*.ipynb' | while read -r notebook; do
    jq -c 'del(.cells[].outputs[]?.data["image/png", "image/svg+xml", "text/html"]?)' "$work/release/$notebook" >"$notebook"
done
capture_workspace
rm -f "$here/$commit.zip"
zip -q -r -9 -X "$here/$commit.zip" ./*
