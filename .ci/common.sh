# What .ci/run and .ci/full share. They source this file from the repository's root.
# shellcheck shell=bash

export FUNDAMENTALS_STRICT=true RunAnalyzersDuringBuild=true
# Most programs here, the compiler above all, end before recompiling their code pays for itself. So .NET collects
# no profiles, and optimizes a method after 1,024 calls instead of 30.
export DOTNET_TieredPGO=0 DOTNET_TC_CallCountThreshold=0x400

# The test classes of each part. Two more parts take what these leave, so that no test is without a part: notebooks
# has the rest of Chapters.Tests, and libraries has the rest of the other projects.
declare -A classes=(
    [book]='Chapters.Tests.Pages.* Chapters.Tests.Playground.* Chapters.Tests.Review.*'
    [browser]='Chapters.Tests.Live.*'
    [saved-work]='Chapters.Tests.SavedWork.*'
    [editor]='Chapters.Tests.Editor.*'
    [labs]='Chapters.Tests.Lab* Fundamentals.Labs.Tests.*'
    [oldest-sdk]='Chapters.Tests.OldestSdk.*'
    [packages]='Chapters.Tests.Packaging.*'
    [shop]='Incidents.* Shop.Tests.*'
)

parts=("${@:-all}")
time_limit=100m
left_out=
passed=0
failed=0
scratch=$(mktemp -d)
log=$scratch/log
trap 'rm -rf "$scratch"' EXIT

finish() {
    [ -z "$left_out" ] || echo "$left_out"
    echo "$passed passed, $failed failed"
    exit $((failed > 0))
}

abort() {
    echo "$1"
    failed=$((failed + 1))
    finish
}

# Takes the names of the parts that the calling script has.
check_parts() {
    local part
    for part in "${parts[@]}"; do
        [[ " all $* " == *" $part "* ]] || abort "There is no part '$part'. The parts are: $*"
    done
}

includes() { [[ " ${parts[*]} " == *" all "* || " ${parts[*]} " == *" $1 "* ]]; }

# A skipped test fails here, so the tests whose data this machine doesn't have are left out instead.
find_optional_data() {
    local folder=${FUNDAMENTALS_ANCHORS:-../shared/anchors}
    if [ -d "$folder" ]; then
        FUNDAMENTALS_ANCHORS=$(realpath "$folder")
        export FUNDAMENTALS_ANCHORS
        return 0
    fi
    export FUNDAMENTALS_ANCHORS=${FUNDAMENTALS_ANCHORS:-none}
    [ "$FUNDAMENTALS_ANCHORS" = none ] || return 0
    left_out="Left out: the comparisons with Porcupine's histories, Elle's histories and spymemcached's ketama table."
    left_out+=" They need the optional test data, which docs/testing.md describes."
}

install_packages() {
    local as_root=() packages=(
        default-jre-headless etcd-server git libmemcached-dev libzookeeper-java memcached nats-server postgresql
        python3-jupyter-client python3-jupyter-console python3-jupyter-kernel-test python3-nbclient python3-nbconvert
        python3-notebook redis-server shellcheck
    )
    # Ubuntu has no package of that name, but its machines on GitHub come with Chrome.
    command -v chromium chromium-browser google-chrome google-chrome-stable >/dev/null || packages+=(chromium)
    if grep -qsx ID=debian /etc/os-release; then packages+=(chromium-headless-shell); fi
    dpkg -s "${packages[@]}" >/dev/null 2>&1 && return
    [ "$(id -u)" -eq 0 ] || as_root=(sudo)
    export DEBIAN_FRONTEND=noninteractive
    "${as_root[@]}" apt-get update -qq
    "${as_root[@]}" apt-get install -y -qq --no-install-recommends "${packages[@]}" >/dev/null ||
        abort "Could not install: ${packages[*]}"
}

# Its makers' npm package needs its own Node.js, and runs without compiling anything. The version is fixed, so that
# a new editor fails only the nightly job that tries the latest.
# Set FUNDAMENTALS_CODE_SERVER_VERSION to install another, or FUNDAMENTALS_CODE_SERVER to use one that you already have.
install_code_server() {
    [ -z "${FUNDAMENTALS_CODE_SERVER:-}" ] || return
    local prefix=$scratch/code-server package=code-server@${FUNDAMENTALS_CODE_SERVER_VERSION:-4.139.1}
    local npm_install=(env "PATH=$prefix/bin:$PATH" npm install --loglevel=error --omit=dev --ignore-scripts --no-audit)
    if ! {
        install_from_conda_forge "$prefix" "nodejs=$(npm view "$package" engines.node)" &&
            "${npm_install[@]}" --global --prefix "$prefix" "$package" &&
            (cd "$prefix/lib/node_modules/code-server/lib/vscode" && "${npm_install[@]}" && cd extensions && "${npm_install[@]}")
    }; then
        abort "Could not install $package, which needs micromamba and npm. The reason is above.
Set FUNDAMENTALS_CODE_SERVER_VERSION to try another version, or FUNDAMENTALS_CODE_SERVER to the path of your own."
    fi
    export FUNDAMENTALS_CODE_SERVER=$prefix/bin/code-server
}

# Takes a folder and packages.
install_from_conda_forge() { micromamba create --quiet --yes --override-channels --channel conda-forge --prefix "$@"; }

check_scripts() {
    shellcheck .ci/* .devcontainer/*.sh benchmarks/{install,serve,shop,tests}/*.sh \
        tests/*/SavedWork/*.sh || abort "ShellCheck found problems."
}

# Takes the tier, ci or full. These checks use one core, so they run beside the build.
start_front_end() {
    .ci/front-end "$1" >"$scratch/front-end" 2>&1 &
    front_end=$!
}

await_front_end() {
    wait "$front_end" || abort "$(cat "$scratch/front-end")"
    local count
    count=$(sed -n 's/^# pass //p' "$scratch/front-end")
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

# Takes a tier, a part and more options for `dotnet test`.
run_part() {
    local tier=$1 part=$2 filter listed
    shift 2
    read -ra listed <<<"${classes[$part]:-${classes[*]}}"
    case $part in
        all) filter=() ;;
        libraries) filter=(--filter-not-class 'Chapters.Tests.*' "${listed[@]}") ;;
        notebooks) filter=(--filter-class 'Chapters.Tests.*' --filter-not-class "${listed[@]}") ;;
        *) filter=(--filter-class "${listed[@]}") ;;
    esac
    # Exit code 8 comes from a project that has no test in this part. The ci tier always ignores it.
    [ "$part" = all ] || [ "$tier" = ci ] || filter+=(--ignore-exit-code 8)
    run_tests dotnet test -c Release "$@" --tier "$tier" "${filter[@]}"
}
