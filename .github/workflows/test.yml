name: test

on:
  push:
    branches: ['**']
  pull_request:
  workflow_call:
    inputs:
      command:
        description: The command to run instead of the tiers of .ci/run
        type: string
        required: true
      graalvm:
        description: Whether to install Mandrel, instead of assembling the substitute for GraalVM
        type: boolean
        default: false

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}-${{ inputs.command }}
  cancel-in-progress: true

jobs:
  test:
    name: ${{ inputs.command || matrix.tiers }}
    strategy:
      fail-fast: false
      matrix:
        # Together, these are the tiers of .ci/run. A command needs only one job.
        tiers: ${{ fromJSON(inputs.command && '[""]' || '["check-format lint test-simulations", "test", "test-remaining", "e2e"]') }}
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ inputs.command && 240 || 90 }}
    container:
      # The Makefile installs missing packages on Debian only.
      image: golang:1.25-bookworm
      # --privileged: the tests create namespaces, cgroups and mounts.
      # --init: reaps the orphans of killed processes.
      # --volume: the test clusters run containerd in /tmp, which must not be on the container's overlayfs.
      options: --privileged --init --volume /tmp
    steps:
      - uses: actions/checkout@v6
        with:
          # The upgrade tests build the previous release from its commit.
          fetch-depth: 0
      - uses: ./.github/actions/prepare
      # With micromamba on the PATH, the build downloads Kubernetes, etcd and Helm instead of compiling them.
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      # This sets GRAALVM_HOME.
      - if: inputs.graalvm
        uses: graalvm/setup-graalvm@v1
        with:
          distribution: mandrel
          java-version: '25'
          set-java-home: 'false'
          github-token: ${{ github.token }}
      # The substitute's script installs these itself.
      - if: inputs.graalvm
        run: lab/setup/packages.sh native
      - uses: actions/cache@v5
        with:
          # Maven takes the home directory from /etc/passwd, while the scripts use HOME, which is /github/home.
          path: |
            /root/.m2/repository
            ~/.cache/metallb-java
          # Each job downloads other tools.
          key: ${{ runner.arch }}-${{ inputs.command || matrix.tiers }}-${{ hashFiles('**/pom.xml', 'lab/**/go.sum', 'lab/**/*.sh', 'lab/previous/releases.txt') }}
          restore-keys: ${{ runner.arch }}-${{ inputs.command || matrix.tiers }}-
      - run: $COMMAND
        env:
          COMMAND: ${{ inputs.command || format('.ci/run {0}', matrix.tiers) }}
      - if: always()
        uses: actions/upload-artifact@v6
        with:
          name: logs ${{ inputs.command || matrix.tiers }}
          path: |
            target/ci/
            target/test-times.txt
            */target/**/*-reports/
          if-no-files-found: ignore
          retention-days: 14
