#!/usr/bin/env bash
# Usage: run.sh BASELINE_COMMIT [ROUNDS]
# Times the README's 'serve' command in fresh clones of the baseline and of HEAD, and samples its memory.
# Each round (default 3) adds two restarts, so 0 rounds compare only the first start. Linux only.
set -euo pipefail
root=$(cd "$(dirname "$0")/../.." && pwd)
baseline=$(git -C "$root" rev-parse --short=8 "${1:?Usage: run.sh BASELINE_COMMIT [ROUNDS]}^{commit}")
current=$(git -C "$root" rev-parse --short=8 HEAD)
rounds=${2:-3}
[[ $rounds =~ ^[0-9]+$ ]] || { echo "ROUNDS must be 0 or more. Usage: run.sh BASELINE_COMMIT [ROUNDS]" >&2; exit 2; }
work=$(mktemp -d)
address=http://localhost:5058
group=
reader=
trap 'kill -- ${group:+"-$group"} ${reader:+"-$reader"} 2>/dev/null || true; rm -rf "$work"' EXIT
# Each command gets its own process group, which includes all that it starts.
set -m

now_ms() { echo $((${EPOCHREALTIME/[.,]/} / 1000)); }

get() { curl --noproxy '*' --silent --fail "$@"; }

fail() {
    cat "$work/log" >&2
    echo "$1" >&2
    exit 1
}

# Prints the memory of a process group in MB. PSS counts a page that several processes share only once.
group_memory() {
    pgrep -g "$1" | sed 's|.*|/proc/&/smaps_rollup|' | xargs cat 2>/dev/null |
        awk '/^Pss:/ { total += $2 } END { print int(total * 1024 / 1e6) }' || true
}

# Usage: read_page PAGE. Prints the time at which the page can be read, and then the time at which its cells can run.
read_page() {
    until get --output "$work/page" "$address/$1"; do sleep 0.2; done
    get "$address/assets/"{book.css,settings.js,book.js,page.js,cells.js,charts.js,plotly-subset.js} >/dev/null
    now_ms
    # The server holds this request until the book is finished, and refuses it if the build fails.
    get --output "$work/worker.js" "$address/live/worker.js"
    get --output /dev/null "$address/live/libraries.pack"
    now_ms
}

# Usage: measure LABEL PAGE TEXT. Sets readable and runnable, in milliseconds, and fails if the page lacks the text.
measure() {
    local started peak=0 now edition
    if curl --noproxy '*' --silent --max-time 1 --output /dev/null "$address" || [ $? -ne 7 ]; then
        echo "Another program is listening at $address. Stop it first." >&2
        exit 1
    fi
    started=$(now_ms)
    dotnet run --project src/Fundamentals.Cli -c Release -- serve --port "${address##*:}" </dev/null >"$work/log" 2>&1 &
    group=$!
    read_page "$2" >"$work/times" &
    reader=$!
    while kill -0 "$reader" 2>/dev/null; do
        kill -0 "$group" 2>/dev/null || fail "$1: serve has ended."
        ! grep --quiet '^The build failed' "$work/log" || fail "$1: the build failed."
        now=$(group_memory "$group")
        peak=$((now > peak ? now : peak))
        sleep 0.2
    done
    wait "$reader" || fail "$1: the page's scripts or the engine couldn't be downloaded."
    reader=
    { read -r readable && read -r runnable; } <"$work/times"
    readable=$((readable - started))
    runnable=$((runnable - started))
    grep --quiet --fixed-strings "$3" "$work/page" || fail "$1: the page is stale."
    # A page runs cells only with the engine of its own edition.
    edition=$(sed -n '1s/^globalThis.bookEdition = "\(\w\+\)";$/\1/p' "$work/worker.js")
    get --output "$work/page" "$address/$2"
    grep --quiet --fixed-strings "{\"edition\":\"${edition:-none}\"" "$work/page" || fail "$1: the engine is stale."

    # Download the whole book, compressed, as a browser does to save it for offline use.
    find book -type f -printf "url = $address/%P\n" | get --compressed --config - >/dev/null
    now=$(group_memory "$group")
    printf '%-32s readable %5s s   runnable %5s s   peak %5d MB   serving %5d MB\n' \
        "$1" "$(divide "$readable" 1000 1)" "$(divide "$runnable" 1000 1)" $((now > peak ? now : peak)) "$now"
    stop
}

# Usage: divide NUMERATOR DENOMINATOR DECIMALS
divide() { LC_ALL=C awk -v a="$1" -v b="$2" "BEGIN { printf \"%.$3f\", a / b }"; }

stop() {
    kill -- "-$group"
    wait "$group" 2>/dev/null || true
    while pgrep -g "$group" >/dev/null; do sleep 0.1; done
    group=
}

# Usage: measure_clone COMMIT FOLDER. Appends the first start's two times to first_starts.
measure_clone() {
    git clone --quiet --no-checkout "$root" "$work/$2"
    cd "$work/$2"
    git checkout --quiet --detach "$1"
    # A compiler that an earlier build has warmed up would hide part of a first build.
    dotnet build-server shutdown >/dev/null
    measure "$1, fresh clone" 00-start-here.html 'id="page-data"'
    first_starts+=("$readable" "$runnable")
    for round in $(seq "$rounds"); do
        measure "$1, unchanged" 00-start-here.html 'id="page-data"'
        # Edits a cell, which costs more than editing prose.
        sed -i "0,/^    \"var /s//    \"\/* edit$round *\/ var /" notebooks/07-consensus.ipynb
        measure "$1, one notebook edited" 07-consensus.html "edit$round"
    done
}

first_starts=()
measure_clone "$baseline" baseline
# Releases up to edb48dde can't be built in a folder with such a name.
measure_clone "$current" "O'Brien's course #1"
echo "Fresh clone, $current against $baseline:" \
    "readable $(divide "${first_starts[2]}" "${first_starts[0]}" 2)," \
    "runnable $(divide "${first_starts[3]}" "${first_starts[1]}" 2)"
