#!/usr/bin/env bash
# Usage: run.sh BASELINE_COMMIT [ROUNDS]
# Times the README's 'serve' command in fresh copies of the baseline and of HEAD, and samples its memory. Linux only.
set -euo pipefail
baseline=${1:?Usage: run.sh BASELINE_COMMIT [ROUNDS]}
rounds=${2:-3}
root=$(cd "$(dirname "$0")/../.." && pwd)
work=$(mktemp -d)
address=http://localhost:5058
group=
trap '[ -z "$group" ] || kill -- "-$group"; rm -rf "$work"' EXIT
# Each command gets its own process group, which includes all that it starts.
set -m

# Prints the memory of a process group in MB. PSS counts a page that several processes share only once.
group_memory() {
    pgrep -g "$1" | sed 's|.*|/proc/&/smaps_rollup|' | xargs cat 2>/dev/null |
        awk '/^Pss:/ { total += $2 } END { print int(total * 1024 / 1e6) }' || true
}

# Usage: measure LABEL PAGE TEXT. Waits until the page arrives, and fails if it lacks the text.
measure() {
    local started=${EPOCHREALTIME/[.,]/} peak=0 now request elapsed
    dotnet run --project src/Fundamentals.Cli -c Release -- serve --port "${address##*:}" </dev/null >"$work/log" 2>&1 &
    group=$!
    until curl --noproxy '*' --silent --fail --output "$work/page" "$address/$2"; do sleep 0.1; done &
    request=$!
    while kill -0 "$request" 2>/dev/null; do
        kill -0 "$group" 2>/dev/null || { kill -- "-$request"; group=; cat "$work/log"; exit 1; }
        now=$(group_memory "$group")
        peak=$((now > peak ? now : peak))
        sleep 0.2
    done
    elapsed=$(((${EPOCHREALTIME/[.,]/} - started) / 100000))
    grep --quiet --fixed-strings "$3" "$work/page" || { echo "$1: the page is stale."; exit 1; }

    # Download the whole book, compressed, as a browser does to save it for offline use.
    find book -type f -printf "url = $address/%P\n" |
        curl --noproxy '*' --silent --fail --compressed --config - >/dev/null
    now=$(group_memory "$group")
    printf '%-40s %4d.%d s   peak %5d MB   serving %5d MB\n' \
        "$1" $((elapsed / 10)) $((elapsed % 10)) $((now > peak ? now : peak)) "$now"
    stop
}

stop() {
    kill -- "-$group"
    wait "$group" 2>/dev/null || true
    while pgrep -g "$group" >/dev/null; do sleep 0.1; done
    group=
}

for commit in "$baseline" "$(git -C "$root" rev-parse --short HEAD)"; do
    mkdir "$work/$commit"
    cd "$work/$commit"
    git -C "$root" archive "$commit" | tar -x
    # A compiler that an earlier build has warmed up would hide part of a first build.
    dotnet build-server shutdown >/dev/null
    measure "$commit, fresh clone" index.html 'Distributed Systems'
    for round in $(seq "$rounds"); do
        measure "$commit, unchanged" index.html 'Distributed Systems'
        # Edits a cell, which costs more than editing prose.
        sed -i "0,/^    \"var /s//    \"\/* edit$round *\/ var /" notebooks/07-consensus.ipynb
        measure "$commit, one notebook edited" 07-consensus.html "edit$round"
    done
done
