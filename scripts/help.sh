# The answers to ./rensa COMMAND --help, for the commands that the scripts carry out.

help_command() {
    case $1 in
        test | images | job | environment) "help_$1" ;;
        bench) bench_help ;;
        help | -h | --help) usage ;;
        install) help_short "install $INSTALL_OPTIONS" "Installs the Java library and its JUnit extension for your own Maven projects. See docs/build/client.md." \
            "--maven-repository deploys them to that repository instead. ID names its server in ~/.m2/settings.xml." ;;
        native) help_short 'native [node] [wallet] [explorer]' "Builds native programs, with GRAALVM_HOME or in a container." ;;
        kind | minikube) help_local_cluster "$1" ;;
        publish) help_short "publish REGISTRY $PUBLISH_OPTIONS" "Pushes the images, and the chart with their digests." \
            "The images are for x86-64 and ARM. With --aot they start faster, but are only for this machine's architecture." \
            "--plain-http is for a registry without TLS. ./rensa images --help explains the other options." ;;
        archive) help_short "$ARCHIVE_USAGE" "Writes rensa-VERSION.tar.gz to FOLDER (default .rensa/archive), and publishes nothing." \
            "It contains the three services and the command line. Unpacked, it needs only a JDK." \
            "--no-build packs the existing build, even if the sources are newer." ;;
        release) help_short "release VERSION REGISTRY $PUBLISH_OPTIONS $INSTALL_OPTIONS" \
            "Sets the version, commits, publishes and tags it, and starts the next one. It asks first, and takes the options of publish." \
            "It also writes the archive of ./rensa archive. --maven-repository also deploys the Java library and its extension." ;;
        fuzz) help_short 'fuzz [TARGET] [--minutes N]' "Tests the decoders with random input (Jazzer), by default for 10 minutes each." ;;
        chart) help_short 'chart [--to FOLDER]' "Generates the chart's README and k8s/base from helm/rensa, in the checkout or below FOLDER." ;;
        jdk) help_short jdk "Shows which JDK is used, and where it was found." ;;
        *) fail "There is no command '$1'. ./rensa help lists them." ;;
    esac
}

# Takes the form of the command, then lines.
help_short() {
    printf 'Usage: ./rensa %s\n\n' "$1"
    shift
    printf '%s\n' "$@"
}

help_test() {
    cat <<'TEXT'
Usage: ./rensa test [WHAT] [options]

  (nothing)                   the tests that need only a JDK; about ten minutes on two cores
  changed [--since COMMIT]    the quick tests of the modules that uncommitted and unpushed changes can affect
  all                         also the static checks, PostgreSQL, the browser, other releases of Java, more processes and seeds
  rest                        only these additions
  ci                          the additional tests that .ci/run performs
  long                        the other additional tests, and all seeds
  images                      build the container images, and start them
  checks                      only the static checks
  scripts [--write]           only those of shell, Python and JavaScript; --write formats them
  CLASS[#METHOD]              one class or one test
  cluster                     the chart, on the cluster that KUBECONFIG names; see docs/internals/testing.md
  upgrade                     replace validators and wallets of the last release one by one, under load
  aged                        the tests of released data, with a clock that is 400 days ahead
  native                      build the native programs, and play the demo and other stories on them

Options; all others go to Maven, after changed only in the form -o or -DNAME=VALUE:
  --with-ci                   for the quick tests and changed: also those of ci, in the same build
  --seed N                    the seed of all random tests (default a new one)
  --strict                    a skipped test fails the run
  --yes                       install missing programs without asking
TEXT
}

help_images() {
    cat <<'TEXT'
Usage: ./rensa images [options] [node] [wallet] [explorer]

Builds container images with docker or podman.
They get an AOT cache, which shortens their start, unless you name services or settings.
The variable RENSA_TAG sets their tag.

  --own-base                  use this machine's JDK and libraries as their base, which needs no registry
  --aot                       build all three images, and fail if the cache cannot be recorded
  --no-aot                    leave the cache out, which saves three minutes
  --native                    build images of native programs
  -DSETTING=VALUE             goes to Maven
TEXT
}

help_local_cluster() {
    cat <<TEXT
Usage: ./rensa $1 [options]

Creates the cluster rensa with $1, builds and loads the images, installs the chart, and makes a test payment.
It needs $1, helm, kubectl, and docker or podman with 4 GB of memory. Run it again to install your changes; the ledger stays.
It then starts a stopped cluster, and builds only the images whose sources have changed.

  --quorum N                  1 to 9 validators (default: 4); later runs keep them
  --mine                      three nodes that mine instead; later runs keep them
  --native                    native images; their build takes 15 to 45 minutes and 8 GB of memory
  --aot                       images with an AOT cache, and services at full speed; the build takes three minutes longer
  --no-aot                    no AOT cache, and only the JVM's quick compiler (the default)
  --own-base                  use this machine's JDK and libraries as the images' base, which needs no registry

All other options go to helm upgrade, such as --set node.replicas=5 or --values FILE. Repeat them in each run.
TEXT
}

help_job() {
    cat <<'TEXT'
Usage: ./rensa job JOB [options]

Creates one of the chart's Jobs with kubectl, waits for it, and shows its log. It deletes a Job that has succeeded.
If the Job exists already, the command waits for that one. A backup or a verification then runs once more.
wallet-restore then fails, because the database may have been replaced since.
docs/operate/restore.md has the steps around a restore.

  backup, wallet-backup       back up the ledger or the wallet now
  verify                      verify the ledger's backup
  restore, restore-agreed     restore the ledger, alone or to the block that the members have agreed on
  import-N                    give the backup's blocks to the archive node in pod N
  wallet-restore              restore the newest backup into the stopped, empty wallet

  --file NAME                 wallet-restore takes this file of the backup's folder instead of the newest
  --name NAME                 the beginning of the names of the release's objects (default rensa)
  --namespace NAME            goes to kubectl, as does --context NAME
  --timeout SECONDS           stop waiting after this time. By default, stop if no pod of the Job has run for ten minutes
  --check                     start nothing, and fail if the release lacks this Job or an earlier one is left
TEXT
}

help_environment() {
    cat <<'TEXT'
Environment variables of ./rensa:

  RENSA_HOME                  folder for data, logs and a downloaded JDK (default .rensa). Networks of different folders never
                              connect; give each its own ports
  RENSA_WALLET_URL            another wallet service than that of ./rensa up; RENSA_API_KEY holds its key
  RENSA_NODE_URL              another node for validators and clock; RENSA_ADMIN_KEY holds its admin key
  https_proxy, http_proxy     a proxy for these two, except for the hosts of no_proxy
  SSL_CERT_FILE               a PEM file with a private certificate authority for these two
  RENSA_JDK_SEARCH            folders that contain JDKs, separated by colons, instead of the usual ones
  RENSA_JDK_URL               address of a JDK archive (.tar.gz) instead of Temurin's; its SHA-256 must be at the same address
                              with .sha256.txt appended
  RENSA_PACKAGING             for up, start and bench: jvm gives a test network full speed instead of a quick start, cache
                              also records and uses an AOT cache, and native runs the programs of ./rensa native
  JAVA_TOOL_OPTIONS           JVM options for the services that a command starts; they replace the defaults, such as -Xmx
  RENSA_CLI_JAVA_OPTIONS      JVM options for the command line itself
  RENSA_TAG                   tag of the images, instead of the chart's version
  RENSA_CHROMIUM              browser for the tests of the pages, instead of the usual places
TEXT
}
