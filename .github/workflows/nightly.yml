name: nightly

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test-all:
    uses: ./.github/workflows/test.yml
    with:
      command: make test-all

  histories:
    uses: ./.github/workflows/test.yml
    with:
      command: make histories

  rollouts:
    uses: ./.github/workflows/test.yml
    with:
      command: make rollouts

  simulation:
    uses: ./.github/workflows/test.yml
    with:
      command: make simulation ONLY=layer2

  test-with-graalvm:
    uses: ./.github/workflows/test.yml
    with:
      command: make test-native
      graalvm: true

  # The build ends with its own check of the binary.
  build-with-graalvm:
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
      - run: docker build --target native .
