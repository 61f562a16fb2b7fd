#!/usr/bin/env bash
# Runs once for each new container or Codespaces prebuild. The course comes first, because the editor needs its extension.
set -euo pipefail
cd "$(dirname "$0")/.."
bash .devcontainer/update-content.sh

# Each lab says which server it lacks, so the container is still useful if this fails.
servers=(default-jre-headless etcd-server libmemcached-dev libzookeeper-java memcached nats-server postgresql redis-server)
as_root=()
[ "$(id -u)" -eq 0 ] || as_root=(sudo)
# One unreachable package source fails the update, although the others may have everything we need.
"${as_root[@]}" apt-get update -qq || echo "Some package lists could not be updated. Trying to install anyway."
if ! "${as_root[@]}" apt-get install -y -qq --no-install-recommends "${servers[@]}"; then
    echo "The labs' servers could not be installed. To try again, run: bash .devcontainer/on-create.sh"
fi
