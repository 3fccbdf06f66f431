# The tests that take too long for every change.
name: Long tests

on:
  schedule:
    - cron: "23 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  long:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          # OtherJavaIT needs 17 and 27. The last release becomes JAVA_HOME.
          java-version: |
            17
            27
            25
      - uses: actions/setup-python@v6
        with:
          python-version-file: .python-version
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      # Some tests create network namespaces, or act as another user.
      - name: Run the long tests as root
        run: |
          chmod a+x "$HOME"
          sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" RENSA_CHROMIUM=/usr/bin/google-chrome \
            "RENSA_JDK_SEARCH=${JAVA_HOME_17_X64%/*}:${JAVA_HOME_27_X64%/*}:${JAVA_HOME%/*}" .ci/release long
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: test-reports
          path: |
            */target/*-reports
            libs/*/target/*-reports
            testing/*/target/*-reports
