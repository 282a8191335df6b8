# Uses no cache, so that nothing from an earlier run can get into a release. It also uses only GitHub's
# own actions: without micromamba, Go compiles the test tools from modules with pinned checksums.
name: release

on:
  push:
    tags: ['v*']

permissions: {}

defaults:
  run:
    shell: bash

jobs:
  registry:
    runs-on: ubuntu-24.04
    outputs:
      name: ${{ steps.registry.outputs.name }}
    steps:
      - id: registry
        env:
          REGISTRY: ${{ vars.REGISTRY }}
        run: |
          if [ -z "$REGISTRY" ]; then
            echo "::error title=No registry::Set the variable REGISTRY to the name of a container registry: Settings, Secrets and variables, Actions, Variables. Then re-run this workflow."
            exit 1
          fi
          # A registry without a path gets the repository owner's name as its path.
          [[ $REGISTRY == */* ]] || REGISTRY=$REGISTRY/${GITHUB_REPOSITORY_OWNER,,}
          echo "name=$REGISTRY" >>"$GITHUB_OUTPUT"

  image:
    needs: registry
    strategy:
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    permissions:
      contents: read
    container:
      image: golang:1.25-bookworm
      # test.yml explains these options.
      options: --privileged --init --volume /tmp
    steps:
      - uses: actions/checkout@v6
      - uses: ./.github/actions/prepare
      - name: Take Mandrel from the Dockerfile's builder image
        run: |
          lab/setup/packages.sh image native
          builder=$(sed -n 's/^ARG NATIVE_BUILDER=.*:+\(.*\)}$/\1/p' Dockerfile)
          container=$(buildah --root /tmp/builder from "$builder")
          root=$(buildah --root /tmp/builder mount "$container")
          echo "GRAALVM_HOME=$root/opt/mandrel" >>"$GITHUB_ENV"
      - run: make native release-image
      - uses: actions/upload-artifact@v6
        with:
          name: image-${{ runner.arch }}
          path: target/release/images/
          if-no-files-found: error
          compression-level: 0
          retention-days: 1

  publish:
    needs: [registry, image]
    runs-on: ubuntu-24.04
    # `make release` first runs `make test-release`, which compiles Kubernetes and starts clusters.
    timeout-minutes: 180
    permissions:
      contents: read
      packages: write
    container:
      image: golang:1.25-bookworm
      options: --privileged --init --volume /tmp
    steps:
      - uses: actions/checkout@v6
        with:
          # `make test-release` builds the previous release from its commit.
          fetch-depth: 0
      - uses: ./.github/actions/prepare
      - uses: actions/download-artifact@v7
        with:
          pattern: image-*
          merge-multiple: true
          path: target/release/images
      - run: make release TAG="$GITHUB_REF_NAME" REGISTRY="$REGISTRY"
        env:
          REGISTRY: ${{ needs.registry.outputs.name }}
          FILES_URL: ${{ github.server_url }}/${{ github.repository }}/releases/download/${{ github.ref_name }}
          REGISTRY_USER: ${{ secrets.REGISTRY_USER || github.actor }}
          REGISTRY_PASSWORD: ${{ secrets.REGISTRY_PASSWORD || github.token }}
      - run: make advisories
        env:
          OSV_URL: ${{ vars.OSV_URL || 'https://api.osv.dev' }}
      - uses: actions/upload-artifact@v6
        with:
          name: release
          path: |
            target/release/files
            target/release/pushed
          if-no-files-found: error

  # This job may sign attestations for the repository, so it runs none of the project's code.
  release:
    needs: publish
    runs-on: ubuntu-24.04
    permissions:
      attestations: write
      contents: write
      id-token: write
    steps:
      - uses: actions/download-artifact@v7
        with:
          name: release
      - name: Convert the pushed digests to sha256sum format
        run: awk '{ sub("sha256:", "", $2); print $2 "  " $1 }' pushed | tee pushed.sha256
      # In a private repository, attestations need GitHub Enterprise Cloud.
      - uses: actions/attest@v4
        if: ${{ !github.event.repository.private }}
        with:
          subject-checksums: pushed.sha256
      - uses: actions/attest@v4
        if: ${{ !github.event.repository.private }}
        with:
          subject-path: files/*
      - run: gh release create "$GITHUB_REF_NAME" --verify-tag --title "$GITHUB_REF_NAME" --notes-file files/ADVISORIES.md files/*
        env:
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}
