#!/usr/bin/env bash
# Installs the Jupyter kernel unless its sources are the same as last time. It uses the CLI that on-create.sh built.
set -euo pipefail
cd "$(dirname "$0")/.."

stamp=~/.cache/fundamentals-kernel.sha256
inputs=(src/Tools/Fundamentals.{Controls,Kernel,Notebooks} Directory.Packages.props)
sources=$(find "${inputs[@]}" -type f -exec sha256sum {} + | sort | sha256sum)
if [ "$sources" != "$(cat "$stamp" 2>/dev/null)" ]; then
    dotnet run --project src/Fundamentals.Cli -c Release --no-build -- install
    mkdir -p "$(dirname "$stamp")"
    echo "$sources" >"$stamp"
fi
