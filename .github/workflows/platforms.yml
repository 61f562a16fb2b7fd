# Windows, macOS, desktop VS Code and the dev container.
# These jobs have yet to run, so they don't decide whether a commit is green.
# Once they pass, give this workflow the triggers of ci.yml.
name: Platforms

on:
  workflow_dispatch:
  schedule:
    - cron: "47 2 * * *"

permissions:
  contents: read

env:
  DOTNET_NOLOGO: "1"
  DOTNET_CLI_TELEMETRY_OPTOUT: "1"
  # The compiler exits before profile-guided optimization pays off, so a build takes a sixth less without it.
  DOTNET_TieredPGO: "0"
  # Warnings are errors.
  FUNDAMENTALS_STRICT: "true"

jobs:
  # The README's ways in and the shop in a fresh clone, under the kind of name that a home folder can have.
  smoke:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, windows-2025, macos-26]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
        with:
          path: Zoë O'Brien
      - uses: actions/setup-dotnet@v6
        with:
          dotnet-version: 11.0.x
        env:
          DOTNET_INSTALL_DIR: ${{ runner.temp }}/dotnet
      - if: runner.os == 'Linux'
        run: sudo snap install code --classic
      - if: runner.os == 'macOS'
        run: brew install --cask visual-studio-code
      - if: runner.os == 'Windows'
        shell: pwsh
        run: |
          choco install vscode --yes --no-progress
          Add-Content $env:GITHUB_PATH "$env:ProgramFiles\Microsoft VS Code\bin"
      - if: runner.os == 'Linux'
        run: |
          Xvfb :99 -screen 0 1360x900x24 &
          echo DISPLAY=:99 >>"$GITHUB_ENV"
      - run: .ci/desktop-starter
        shell: bash
        working-directory: Zoë O'Brien
        env:
          FUNDAMENTALS_STRICT: "false"
      - run: .ci/smoke
        if: ${{ !cancelled() }}
        shell: bash
        working-directory: Zoë O'Brien
        env:
          FUNDAMENTALS_STRICT: "false"

  # "Reopen in Container" on a clone that was first built outside it.
  dev-container:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-dotnet@v6
        with:
          dotnet-version: 11.0.x
        env:
          DOTNET_INSTALL_DIR: ${{ runner.temp }}/dotnet
      - run: dotnet run --project src/Fundamentals.Cli -c Release -- init
      - run: dotnet build my-course/shop
      - name: Make the files writable but root's, as Docker Desktop shows those from Windows
        run: |
          chmod -R a+rwX .
          sudo chown -R root:root ./*
      - run: npm install --global @devcontainers/cli
      - run: devcontainer up --workspace-folder .
      - name: Run the shop on the container's PostgreSQL
        run: >-
          devcontainer exec --workspace-folder .
          bash -c "cd my-course/shop && dotnet test --filter-class '*HappyPath' -e Database=Postgres"
      - name: Run chapter 00
        run: >-
          devcontainer exec --workspace-folder .
          dotnet run --project src/Fundamentals.Cli -c Release -- verify my-course/00-start-here.ipynb
      # The container's own setup only reports a server that it can't install.
      - name: Install every lab's server
        run: devcontainer exec --workspace-folder . bash .devcontainer/install-servers.sh
      - name: Run the labs
        run: >-
          devcontainer exec --workspace-folder .
          bash -c "dotnet run --project src/Fundamentals.Cli -c Release -- verify notebooks/labs/*.ipynb"

  # The same tests where Jupyter and the browser may be absent: those skip, and say so.
  tests:
    strategy:
      fail-fast: false
      matrix:
        os: [windows-2025, macos-26]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-dotnet@v6
        with:
          dotnet-version: 11.0.x
        env:
          DOTNET_INSTALL_DIR: ${{ runner.temp }}/dotnet
      - run: dotnet build -c Release
      - run: dotnet test -c Release --no-build
      - run: dotnet test -c Release --no-build --tier ci
