# docs/internals/releasing.md says what an update of the services' libraries or of the pages' bundles needs besides.
version: 2
updates:
  - package-ecosystem: maven
    directories: [/, /examples/cafe, /examples/rest-assured]
    schedule:
      interval: weekly
    groups:
      patches:
        update-types: [patch]
    ignore:
      - dependency-name: dev.rensa:*
      # Quarkus stays on its line with long-term support, which decides the lines of Netty and Jackson.
      - dependency-name: io.quarkus:*
        update-types: [version-update:semver-major, version-update:semver-minor]
      - dependency-name: io.netty:*
        update-types: [version-update:semver-major, version-update:semver-minor]
      - dependency-name: com.fasterxml.jackson*
        update-types: [version-update:semver-major, version-update:semver-minor]
  - package-ecosystem: npm
    directories:
      - /examples/typescript
      - /testing/network-tests/src/test/clients/npm
      - /explorer-service/src/libraries
      - /wallet-service/src/libraries
      - /libs/service-base/src/test/browsers
      - /site
    schedule:
      interval: monthly
  - package-ecosystem: pip
    directory: /testing/network-tests/src/test/clients
    schedule:
      interval: monthly
    groups:
      client-tools:
        patterns: ["*"]
  - package-ecosystem: pip
    directory: /site
    schedule:
      interval: monthly
    groups:
      site:
        patterns: ["*"]
  - package-ecosystem: pip
    directory: /.ci/python
    schedule:
      interval: monthly
    groups:
      python-checks:
        patterns: ["*"]
  - package-ecosystem: gomod
    directory: /testing/benchmarks/cometbft-coins
    schedule:
      interval: monthly
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
