name: CI

# A push to another branch is checked through its pull request, so that it runs once.
on:
  push:
    branches: [main]
    tags: ["**"]
  pull_request:

permissions:
  contents: read

jobs:
  ci:
    name: ${{ matrix.step }}
    strategy:
      fail-fast: false
      matrix:
        step: [lint, typecheck, test, end-to-end, validation, integration, tagged]
    timeout-minutes: 60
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
        if: matrix.step == 'end-to-end' || matrix.step == 'integration'
        with:
          init-shell: none
      - run: .ci/run --only ${{ matrix.step }}
