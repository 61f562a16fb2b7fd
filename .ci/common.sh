# What .ci/run and .ci/full share. They source this file from the repository's root.
# shellcheck shell=bash

export RunAnalyzersDuringBuild=true
# Most programs here, the compiler above all, end before profile-guided optimization pays for itself.
export DOTNET_TieredPGO=0

time_limit=100m
passed=0
failed=0
scratch=$(mktemp -d)
log=$scratch/log
trap 'rm -rf "$scratch"' EXIT

finish() {
    echo "$passed passed, $failed failed"
    exit $((failed > 0))
}

abort() {
    echo "$1"
    failed=$((failed + 1))
    finish
}

install_packages() {
    local as_root=() packages=(
        default-jre-headless etcd-server git libmemcached-dev libzookeeper-java memcached nats-server postgresql
        python3-jupyter-client python3-jupyter-console python3-jupyter-kernel-test python3-nbclient python3-nbconvert
        python3-notebook redis-server shellcheck
    )
    # Ubuntu has no package of that name, but its machines on GitHub come with Chrome.
    command -v chromium chromium-browser google-chrome google-chrome-stable >/dev/null || packages+=(chromium)
    dpkg -s "${packages[@]}" >/dev/null 2>&1 && return
    [ "$(id -u)" -eq 0 ] || as_root=(sudo)
    export DEBIAN_FRONTEND=noninteractive
    "${as_root[@]}" apt-get update -qq
    "${as_root[@]}" apt-get install -y -qq --no-install-recommends "${packages[@]}" >/dev/null ||
        abort "Could not install: ${packages[*]}"
}

check_scripts() {
    shellcheck .ci/{common.sh,front-end,full,run} .devcontainer/*.sh benchmarks/{install,serve,shop}/*.sh \
        tests/*/Compatibility/*.sh src/*/Releases/*.sh || abort "ShellCheck found problems."
}

# Takes the tier, ci or full.
check_front_end() {
    .ci/front-end "$1" >"$log" 2>&1 || abort "$(cat "$log")"
    local count
    count=$(sed -n 's/^# pass //p' "$log")
    echo "Front end: $count tests passed."
    passed=$((passed + count))
}

count_in_log() { sed -n "s/^ *$1: \([0-9][0-9]*\).*/\1/p" "$log" | tail -n 1; }

# Runs a `dotnet test` command and adds up its results. Everything is installed by now, so a skipped test fails.
run_tests() {
    # A background job ignores Ctrl-C, which some tests send to the programs that they start.
    env --default-signal=INT timeout --foreground --signal=INT --kill-after=1m "$time_limit" "$@" --fail-skips on 2>&1 | tee "$log"
    local status=$? successes failures
    successes=$(($(count_in_log succeeded) + 0))
    failures=$(($(count_in_log failed) + $(count_in_log error) + 0))
    # A failed build, a crash or a filter that matches nothing reports no failed test, but must still fail.
    if [ "$failures" -eq 0 ] && { [ "$status" -ne 0 ] || [ "$successes" -eq 0 ]; }; then failures=1; fi
    passed=$((passed + successes))
    failed=$((failed + failures))
}
