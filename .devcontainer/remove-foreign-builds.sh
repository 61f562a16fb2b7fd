#!/usr/bin/env bash
# Deletes build output that belongs to another user, which is how Docker Desktop shows files that Windows wrote.
# MSBuild sets the times of its files, and only their owner may do that (error MSB3374).
set -euo pipefail
shopt -s nullglob
cd "$(dirname "$0")/.."

outputs=(artifacts/{bin,obj})
# A workspace can have any name, and can be inside another folder.
for manifest in ./{*,*/*}/.fundamentals/workspace.json; do
    for project in "${manifest%/.fundamentals/*}"/shop/*/*.csproj; do
        outputs+=("$(dirname "$project")"/{bin,obj})
    done
done

for output in "${outputs[@]}"; do
    [ -d "$output" ] || continue
    foreign_file=$(find "$output" -type f ! -uid "$(id -u)" -print -quit)
    [ -n "$foreign_file" ] || continue
    echo "Deleting $output, which was built outside this container."
    # A failure mustn't skip the rest of the container's setup.
    rm -rf "$output" || echo "Stop any program that uses $output, then run: bash .devcontainer/on-start.sh"
done
