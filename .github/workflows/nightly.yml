name: Complete suite

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  prove:
    strategy:
      fail-fast: false
      matrix:
        shard: [1/8, 2/8, 3/8, 4/8, 5/8, 6/8, 7/8, 8/8]
    timeout-minutes: 360
    runs-on: ubuntu-latest
    # The tests install Debian packages as root. An init process reaps the subprocesses that they kill.
    container:
      image: node:26-bookworm
      options: --init
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Let Git use the checkout, which another user owns
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - run: .ci/debian --all
      - run: npm ci --no-audit --no-fund
      - name: Run one shard with ten times as many random cases
        env:
          QUORATE_TENFOLD: "1"
          SHARD: ${{ matrix.shard }}
        run: |
          notebook_variables=$(.ci/notebooks)
          eval "$notebook_variables"
          npm run prove -- --shard="$SHARD"
