# The checks are scripts of the repository, so a developer runs the same ones. The Linux runner has kind and minikube.
name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-go@v6
        with:
          go-version-file: testing/benchmarks/cometbft-coins/go.mod
          cache: false
      - uses: actions/setup-python@v6
        with:
          python-version-file: .python-version
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      # Some tests create network namespaces, or act as another user.
      - name: Run all checks as root, with a cluster of kind
        run: |
          chmod a+x "$HOME"
          sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" RENSA_CHROMIUM=/usr/bin/google-chrome RENSA_KUBE=.ci/kind .ci/run
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: test-reports
          path: |
            */target/*-reports
            libs/*/target/*-reports
            testing/*/target/*-reports

  macos:
    runs-on: macos-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: ./rensa test

  quick-start:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        command:
          - .ci/release kind
          # These use the published base image.
          - ./rensa kind --aot
          - ./rensa minikube && minikube stop --profile rensa && ./rensa minikube
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: ${{ matrix.command }}
