# Pushes the images to a registry, and a chart that names them by digest.

PUBLISH_OPTIONS='[--aot | --native] [--own-base] [--plain-http]'

publish() {
    local registry images charts own_base plain form out=$home/publish service
    publish_options "Usage: ./rensa publish REGISTRY $PUBLISH_OPTIONS, for example registry.example.com/team" "$@"
    publish_names
    images_revision >/dev/null || fail "The checkout has uncommitted changes. Commit them, because the images name their commit."
    kind_tools
    jdk_use
    build_prepare
    rm -rf "$out"
    mkdir -p "$out"
    if [ -n "$form" ]; then
        publish_with_engine
    else
        publish_with_jib
    fi
    publish_chart "$registry" "$out"
    "$helm" push ${plain:+"$plain"} "$out"/rensa-*.tgz "$charts" \
        || fail "The images are published, but the chart is not. Log in with helm registry login, and repeat the command."
    for service in node wallet explorer; do
        cp "$root/$service-service"/target/*-cyclonedx.json "$out/$service.cdx.json"
        cat "$out/$service.image"
    done
    say "Published the chart $charts/rensa. Chart, image names and SBOMs are also in $out."
}

# Sets registry, own_base, plain and form. Takes the message for wrong arguments, and the arguments.
publish_options() {
    local usage=$1
    shift
    registry='' own_base=no plain='' form=''
    while [ $# -gt 0 ]; do
        case $1 in
            --own-base) own_base=yes ;;
            --plain-http) plain=$1 ;;
            --aot | --native) [ -z "$form" ] && form=$1 || fail "$usage" ;;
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
    case ${registry%%/*} in
        docker.io | index.docker.io | registry-1.docker.io)
            [[ $registry =~ ^[^/]+/[^/]+$ ]] || fail "Docker Hub takes one namespace and no further path, such as docker.io/me."
            registry=docker.io/${registry#*/}
            ;;
    esac
}

# Sets images, with which the name of each image begins, and charts. Docker Hub has only NAMESPACE/NAME.
publish_names() {
    case $registry in
        docker.io/*) images=$registry/rensa- charts=oci://registry-1.$registry ;;
        *) images=$registry/rensa/ charts=oci://$registry/charts ;;
    esac
}

# Plain JVM images need no container engine, and can be built for other architectures.
publish_with_jib() {
    # Quarkus takes only a host as the registry, so its path becomes part of the group.
    local prefix=${images%/*} service
    local options=(-Dquarkus.container-image.push=true "-Dquarkus.container-image.registry=${prefix%%/*}"
        "-Dquarkus.container-image.group=${prefix#*/}" "-Dquarkus.container-image.tag=$(images_tag)"
        "-Dquarkus.container-image.labels.\"org.opencontainers.image.revision\"=$(images_revision)")
    if [ "$own_base" = yes ]; then
        base_image_make
        options+=("-Dquarkus.jib.base-jvm-image=tar://$base_image")
    else
        options+=("-Dquarkus.jib.platforms=linux/amd64,linux/arm64")
    fi
    [ -z "$plain" ] || options+=(-Dquarkus.container-image.insecure=true)
    say "Building and pushing the images …"
    rm -f "$root"/*-service/target/jib-image.digest "$root"/*-service/target/*-cyclonedx.json
    for service in node wallet explorer; do
        build_maven -Dmaven.test.skip -Dunchecked -Pimages -pl "$service-service" -am package "${options[@]}" \
            "-Dquarkus.container-image.name=${images##*/}$service" \
            || fail "$images$service could not be pushed. The reason is above. A registry usually needs docker login first."
        publish_record "$service" "$(cat "$root/$service-service/target/jib-image.digest")"
    done
}

# AOT caches and native programs are made for this machine's architecture, with docker or podman.
publish_with_engine() {
    local service tag image digest options=("$form")
    [ "$own_base" = no ] || options+=(--own-base)
    # A JVM build may have replaced the SBOM of an existing program.
    [ "$form" != --native ] || rm -f "$root"/*-service/target/*-runner
    images_build "${options[@]}"
    tag=$(images_tag "${form#--}")
    for service in node wallet explorer; do
        image=$images$service:$tag
        say "Pushing $image …"
        "$container_program" tag "rensa/$service:$tag" "$image" && digest=$(publish_push "$image") \
            || fail "$image could not be pushed. The reason is above. A registry usually needs $container_program login first."
        publish_record "$service" "$digest"
    done
}

# Prints the digest that the registry knows. Podman compresses layers while it pushes, so its local digest is another one.
publish_push() {
    # The command docker may be an alias of podman.
    if "$container_program" --version | grep -q '^Docker'; then
        docker push "$1" | sed -n 's/^.*: digest: \(sha256:[0-9a-f]*\) .*$/\1/p' | grep .
    else
        "$container_program" push --quiet ${plain:+--tls-verify=false} --digestfile "$out/digest" "$1" >&2 \
            && cat "$out/digest" && rm "$out/digest"
    fi
}

# Takes a service and the digest of its image.
publish_record() {
    [[ $2 =~ ^sha256:[0-9a-f]{64}$ ]] || fail "The push did not report the digest of the $1."
    printf '%s%s@%s\n' "$images" "$1" "$2" >"$out/$1.image"
}

publish_digest() {
    cut -d @ -f 2 "$out/$1.image"
}

# Packages a copy of the chart whose default values have the registry and the digests.
publish_chart() {
    local node wallet explorer
    node=$(publish_digest node) wallet=$(publish_digest wallet) explorer=$(publish_digest explorer)
    tracked_copy "$2" helm/rensa || fail "The chart could not be copied. The reason is above."
    sed -e "s|^  registry: \"\"|  registry: \"$1\"|" \
        -e "s|^\( *repository: \)rensa/|\1${images#"$1"/}|" \
        -e "/^node:/,/digest:/s|digest: \"\"|digest: $node|" \
        -e "/^wallet:/,/digest:/s|digest: \"\"|digest: $wallet|" \
        -e "/^explorer:/,/digest:/s|digest: \"\"|digest: $explorer|" "$root/helm/rensa/values.yaml" >"$2/helm/rensa/values.yaml"
    "$helm" package "$2/helm/rensa" --destination "$2" >/dev/null
    rm -rf "$2/helm"
}
