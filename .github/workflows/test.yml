name: test

on:
  push:
    branches: ['**']
  pull_request:
  workflow_call:
    inputs:
      command:
        description: The command to run instead of .ci/run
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
          key: ${{ runner.arch }}-${{ hashFiles('**/pom.xml', 'lab/**/go.sum', 'lab/**/*.sh') }}
          restore-keys: ${{ runner.arch }}-
      - run: $COMMAND
        env:
          COMMAND: ${{ inputs.command || '.ci/run' }}
