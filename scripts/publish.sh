# Pushes the images to a registry, and a chart that names them by digest.

publish() {
    local registry own_base plain out=$home/publish service
    publish_options "Usage: ./rensa publish REGISTRY [--own-base] [--plain-http], for example registry.example.com/team" "$@"
    images_revision >/dev/null || fail "The checkout has uncommitted changes. Commit them, because the images name their commit."
    kind_tools
    jdk_use
    build_prepare
    publish_images "$registry" "$own_base" "$plain"
    rm -rf "$out"
    mkdir -p "$out"
    publish_chart "$registry" "$out"
    "$helm" push ${plain:+"$plain"} "$out"/rensa-*.tgz "oci://$registry/charts" \
        || fail "The images are published, but the chart is not. Log in with helm registry login, and repeat the command."
    for service in node wallet explorer; do
        cp "$root/$service-service"/target/*-cyclonedx.json "$out/$service.cdx.json"
        printf '%s/rensa/%s@%s\n' "$registry" "$service" "$(publish_digest "$service")" | tee "$out/$service.image"
    done
    say "Published the chart oci://$registry/charts/rensa. Chart, image names and SBOMs are also in $out."
}

# Sets registry, own_base and plain. Takes the message for wrong arguments, and the arguments.
publish_options() {
    local usage=$1
    shift
    registry='' own_base=no plain=''
    while [ $# -gt 0 ]; do
        case $1 in
            --own-base) own_base=yes ;;
            --plain-http) plain=$1 ;;
            -* | *://* | *[!a-z0-9.:/_-]*) fail "$usage" ;;
            *) [ -z "$registry" ] && registry=${1%/} || fail "$usage" ;;
        esac
        shift
    done
    # A name without a host would mean Docker Hub.
    case ${registry%%/*} in
        *.* | *:* | localhost) ;;
        *) fail "$usage" ;;
    esac
}

publish_images() {
    # Quarkus takes only a host as the registry, so its path becomes part of the group.
    local prefix=$1/rensa
    local options=(-Dquarkus.container-image.push=true "-Dquarkus.container-image.registry=${prefix%%/*}"
        "-Dquarkus.container-image.group=${prefix#*/}" "-Dquarkus.container-image.tag=$(images_tag)"
        "-Dquarkus.container-image.labels.\"org.opencontainers.image.revision\"=$(images_revision)")
    if [ "$2" = yes ]; then
        base_image_make
        options+=("-Dquarkus.jib.base-jvm-image=tar://$base_image")
    else
        options+=("-Dquarkus.jib.platforms=linux/amd64,linux/arm64")
    fi
    [ -z "$3" ] || options+=(-Dquarkus.container-image.insecure=true)
    say "Building and pushing the images …"
    rm -f "$root"/*-service/target/jib-image.digest "$root"/*-service/target/*-cyclonedx.json
    build_maven --quiet -DskipTests -Pimages -pl node-service,wallet-service,explorer-service -am package "${options[@]}" \
        || fail "The images could not be pushed. The reason is above. A registry usually needs docker login first."
}

publish_digest() {
    cat "$root/$1-service/target/jib-image.digest"
}

# Packages a copy of the chart whose default values have the registry and the digests.
publish_chart() {
    local node wallet explorer
    node=$(publish_digest node) && wallet=$(publish_digest wallet) && explorer=$(publish_digest explorer) \
        || fail "The build did not report the digests of the images."
    cp -R "$root/helm/rensa" "$2/rensa"
    sed -e "s|^  registry: \"\"|  registry: \"$1\"|" \
        -e "/^node:/,/digest:/s|digest: \"\"|digest: $node|" \
        -e "/^wallet:/,/digest:/s|digest: \"\"|digest: $wallet|" \
        -e "/^explorer:/,/digest:/s|digest: \"\"|digest: $explorer|" "$root/helm/rensa/values.yaml" >"$2/rensa/values.yaml"
    "$helm" package "$2/rensa" --destination "$2" >/dev/null
    rm -rf "$2/rensa"
}
