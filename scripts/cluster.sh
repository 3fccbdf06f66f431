# Builds the images that the tests on a Kubernetes cluster need, loads them into it, and runs these tests.

# The version that ClusterUpgradeIT upgrades from.
CLUSTER_RELEASED=4eac4c9
# The first release with validators. The tests upgrade its chart, its programs and its rules.
CLUSTER_RELEASED_QUORUM=a892541d
# The last release whose links between nodes are not encrypted by default. ./rensa test upgrade replaces its validators too.
CLUSTER_RELEASED_PLAIN=105ee3c9
# The last release, which .ci/rehearsal and ./rensa test upgrade start from.
CLUSTER_RELEASED_LAST=85079294
# The release before the last one. Its nodes still work as peers, but wallet and explorer refuse them. Its wallet's payments need a conversion.
CLUSTER_RELEASED_BEFORE_LAST=41891b9b
# The first release with tills. ./rensa test upgrade converts its database while its wallet runs.
CLUSTER_RELEASED_SALES=12932791
CLUSTER_TAG=cluster-test

cluster_test() {
    [ -n "${KUBECONFIG:-}" ] || fail "Set KUBECONFIG to the cluster that the tests may use."
    [ -n "${RENSA_CLUSTER_LOAD:-}" ] \
        || fail "Set RENSA_CLUSTER_LOAD to a command that loads an image archive, such as 'kind load image-archive'."
    ! kubetools_find || export PATH=$PATH:$kubetools
    kubectl get nodes >/dev/null || fail "The cluster of $KUBECONFIG does not respond."
    local released=$home/released/$CLUSTER_RELEASED released_quorum=$home/released/$CLUSTER_RELEASED_QUORUM
    jdk_use
    images_program
    if [ "${1:-}" = --native ]; then
        cluster_test_native "${@:2}"
        return
    fi
    if [ "${1:-}" = --short ]; then
        cluster_test_short "${@:2}"
        return
    fi
    RENSA_TAG=$CLUSTER_TAG images_build_for_trial --own-base --aot
    cluster_build_postgresql
    local tests='Cluster*IT,RollingUpgradeIT' images=(rensa/{node,wallet,explorer,test-postgresql}:"$CLUSTER_TAG")
    if git -C "$root" cat-file -e "$CLUSTER_RELEASED^{commit}" 2>/dev/null; then
        cluster_build_released "$CLUSTER_RELEASED" "$released"
        cluster_build_released "$CLUSTER_RELEASED_QUORUM" "$released_quorum"
        images+=(rensa/{node,wallet,explorer}:{"$CLUSTER_RELEASED","$CLUSTER_RELEASED_QUORUM"})
    else
        say "The tests of upgrades are skipped: this checkout lacks commit $CLUSTER_RELEASED. Use git fetch --unshallow."
        tests='Cluster*IT,!ClusterUpgradeIT,!ClusterKeysIT#*ByAnUpgrade'
    fi
    images_load "$RENSA_CLUSTER_LOAD" "${images[@]}"
    cluster_run "$tests" \
        "-Dcluster.tag=$CLUSTER_TAG" "-Dcluster.released.tag=$CLUSTER_RELEASED" \
        "-Dcluster.released.chart=$released/helm/rensa" "-Dcluster.quorum.chart=$released_quorum/helm/rensa" \
        "-Dcluster.quorum.tag=$CLUSTER_RELEASED_QUORUM" "-Dreleased.quorum.checkout=$released_quorum" "$@"
}

# Runs the shared part of ./rensa kind and ./rensa minikube, and both kinds of discovery.
cluster_test_short() {
    RENSA_TAG=$CLUSTER_TAG images_build_for_trial --own-base --no-aot
    images_load "$RENSA_CLUSTER_LOAD" rensa/{node,wallet,explorer}:"$CLUSTER_TAG"
    test_packaged ClusterQuickStartIT,ClusterDiscoveryIT -Dit.tags=cluster "-Dcluster.tag=$CLUSTER_TAG" "$@"
}

# One class runs at a time, because some tests disturb the whole cluster.
cluster_run() {
    test_packaged "$@" -Dit.tags=cluster -Dnetwork.forks=1
}

# Takes a commit and a folder.
cluster_unpack() {
    [ -d "$2/helm" ] || { git -C "$root" cat-file -e "$1^{commit}" && mkdir -p "$2" \
        && git -C "$root" archive "$1" | tar --extract --directory "$2"; } \
        || fail "The released commit $1 could not be unpacked. A shallow checkout needs git fetch --unshallow."
}

# Runs released programs beside those of this checkout. That needs neither images nor a cluster.
upgrade_test() {
    test_prepare
    upgrade_build "$CLUSTER_RELEASED_PLAIN" node-service
    upgrade_build "$CLUSTER_RELEASED_BEFORE_LAST" node-service
    upgrade_build "$CLUSTER_RELEASED_LAST" node-service
    upgrade_build "$CLUSTER_RELEASED_BEFORE_LAST" wallet-service
    upgrade_build "$CLUSTER_RELEASED_LAST" wallet-service
    upgrade_build "$CLUSTER_RELEASED_SALES" wallet-service
    set -- -Dit.tags=cluster "-Dreleased.last.checkout=$home/released/$CLUSTER_RELEASED_LAST" \
        "-Dreleased.before-last.checkout=$home/released/$CLUSTER_RELEASED_BEFORE_LAST" \
        "-Dreleased.plain.checkout=$home/released/$CLUSTER_RELEASED_PLAIN" \
        "-Dreleased.sales.checkout=$home/released/$CLUSTER_RELEASED_SALES" "$@"
    test_named MixedReleasesIT "$@"
    test_named MixedReplicasIT "$@"
    test_named OlderNodeIT "$@"
    test_named WalletStoryIT "$@"
}

# Takes a commit and a module, and builds it once.
upgrade_build() {
    local folder=$home/released/$1
    cluster_unpack "$1" "$folder"
    [ -f "$(root=$folder build_artifact "$2")" ] \
        || root=$folder build_maven -Dunchecked -Dmaven.test.skip -pl "$2" -am package \
        || fail "The release $1 could not be built."
}

# Takes a commit, a folder and further options. The released version builds its programs and images with its own script, once.
cluster_build_released() {
    cluster_unpack "$1" "$2"
    { [ -d "$2/explorer-service/target" ] && "$container_program" image inspect "rensa/explorer:$1" >/dev/null 2>&1; } \
        || RENSA_HOME=$2/.rensa RENSA_TAG=$1 MAVEN_ARGS="-Dmaven.test.skip -Derrorprone.main=-parameters" \
            "$2/rensa" images --own-base "${@:3}"
}

# Adds this machine's PostgreSQL server to the wallet's image, so that no registry is needed.
cluster_build_postgresql() {
    local work=$home/postgresql-image
    rm -rf "$work"
    cluster_add_postgresql "$work"
    cluster_build_on "rensa/wallet:$CLUSTER_TAG" "$work" "rensa/test-postgresql:$CLUSTER_TAG"
}

# Takes the folder of a new image.
cluster_add_postgresql() {
    local programs
    programs=$(pg_config --bindir 2>/dev/null) && [ -x "$programs/initdb" ] \
        || fail "The tests need the programs of a PostgreSQL server (Debian: apt install postgresql)."
    cluster_add_files "$1" "$programs"/{initdb,postgres,pg_basebackup,pg_isready,psql} "$(pg_config --sharedir)" \
        "$(pg_config --pkglibdir)"/*.so /bin/sh /usr/bin/locale /usr/share/zoneinfo/{Etc,UTC}
    mkdir -p "$1/root/etc"
    printf 'postgres:x:10001:0::/tmp:/bin/sh\n' >"$1/root/etc/passwd"
}

# Takes the folder of a new image, and files of this machine. Programs come with their libraries.
cluster_add_files() {
    local work=$1 file
    shift
    mkdir -p "$work/root"
    for file in "$@"; do
        printf '%s\n' "$file"
        [ ! -f "$file" ] || [ ! -x "$file" ] || ldd "$file" | grep -o '/[^ ():]*' || true
    done | sort -u | xargs cp --recursive --dereference --parents --target-directory "$work/root"
}

# Takes a base image, the folder of a new image, and its name.
cluster_build_on() {
    printf 'FROM %s\nCOPY --chown=10001:0 root /\nENV PATH=%s:/usr/bin:/bin:/usr/sbin\n' "$1" "$(pg_config --bindir)" >"$2/Dockerfile"
    "$container_program" build --quiet --pull=false --tag "$3" "$2" >/dev/null || fail "The image $3 could not be built."
    rm -rf "$2"
}

# Runs the tests on native images, except for the upgrade.
cluster_test_native() {
    local CLUSTER_TAG=$CLUSTER_TAG-native
    RENSA_TAG=$CLUSTER_TAG images_build --own-base --native
    cluster_build_postgresql
    images_load "$RENSA_CLUSTER_LOAD" rensa/{node,wallet,explorer,test-postgresql}:"$CLUSTER_TAG"
    cluster_run ClusterIT,ClusterExamplesIT "-Dcluster.tag=$CLUSTER_TAG" -Dcluster.values=native "$@"
}
