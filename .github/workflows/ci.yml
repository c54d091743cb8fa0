name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    # The tests install Debian's packages as root. Browsers and PostgreSQL need shared memory.
    container:
      image: debian:12
      options: --init --shm-size=4g
    steps:
      - name: Install what the checkout and the SDK need
        run: |
          apt-get update
          apt-get install -y --no-install-recommends ca-certificates curl git libicu72 tzdata
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v5.0.0
        with:
          fetch-depth: 0 # Tests look up the commits of earlier releases.
      - uses: actions/setup-dotnet@v5.0.1
        with:
          dotnet-version: 10.0.401
      - uses: actions/setup-node@v6.0.0
        with:
          node-version: 22.14.0 # Debian's is older than the TypeScript client supports.
      - run: bash .ci/run
