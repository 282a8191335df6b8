name: prepare
description: Installs Maven and JDK 25, which the golang container image lacks.
runs:
  using: composite
  steps:
    - shell: bash
      # The runner's user owns the checkout and the job runs as root, so Git must be configured to trust the directory.
      run: |
        git config --global --add safe.directory "$PWD"
        apt-get update -qq
        apt-get install -qq -y --no-install-recommends maven >/dev/null
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: 25
