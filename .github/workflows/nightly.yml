name: Nightly

on:
  workflow_dispatch:
    inputs:
      day:
        description: The day whose share of the rotation to run, such as Tuesday. Leave it empty for today's.
        type: string
  schedule:
    - cron: "17 2 * * *"

permissions:
  contents: read

env:
  DOTNET_NOLOGO: "1"
  DOTNET_CLI_TELEMETRY_OPTOUT: "1"
  # The compiler exits before profile-guided optimization pays off, so a build takes a sixth less without it.
  DOTNET_TieredPGO: "0"
  # Warnings are errors.
  FUNDAMENTALS_STRICT: "true"
  FUNDAMENTALS_DAY: ${{ inputs.day }}

jobs:
  # The full tier, with one job for each part.
  nightly:
    strategy:
      fail-fast: false
      matrix:
        part: [libraries, notebooks, book, browser, editor, labs, saved-work, packages, shop, oldest-sdk]
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
        with:
          # The saved-work part takes the last release's notebooks from the history. A depth of 0 fetches all of it.
          fetch-depth: ${{ matrix.part == 'saved-work' && '0' || '1' }}
      - uses: actions/setup-dotnet@v6
        with:
          dotnet-version: ${{ matrix.part == 'oldest-sdk' && '11.0.100' || '11.0.x' }}
        env:
          DOTNET_INSTALL_DIR: ${{ runner.temp }}/dotnet
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: mamba-org/setup-micromamba@v3
        if: matrix.part == 'packages' || matrix.part == 'editor'
      - run: .ci/full ${{ matrix.part }}

  # A failure here alone means that VS Code has changed, or that its latest package doesn't install.
  latest-editor:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-dotnet@v6
        with:
          dotnet-version: 11.0.x
        env:
          DOTNET_INSTALL_DIR: ${{ runner.temp }}/dotnet
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: mamba-org/setup-micromamba@v3
      - run: .ci/full editor
        env:
          FUNDAMENTALS_CODE_SERVER_VERSION: latest

  # Fails if a package has a known vulnerability. No other build asks, so an advisory never blocks a pull request.
  advisories:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-dotnet@v6
        with:
          dotnet-version: 11.0.x
        env:
          DOTNET_INSTALL_DIR: ${{ runner.temp }}/dotnet
      - run: |
          status=0
          for project in Fundamentals.sln src/Tools/Fundamentals.Browser src/Shop/Incidents; do
            dotnet restore "$project" --force --no-http-cache -p:NuGetAudit=true || status=1
          done
          exit $status
