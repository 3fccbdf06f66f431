# One archive that needs only a JDK. It has the scripts and the layout of a built checkout, but no sources.

ARCHIVE_USAGE='archive [FOLDER] [--no-build]'
# The commands that an unpacked archive refuses.
ARCHIVE_SOURCE_COMMANDS='install images native kind minikube publish test fuzz bench chart archive release'
# The examples are named by file, because they generate others.
ARCHIVE_CONTENT=(rensa scripts LICENSE README.md README.ja.md CHANGELOG.md SECURITY.md docs
    compose.yaml helm/rensa k8s/{base,overlays/{kind,minikube},local-values.yaml,maintenance.yaml}
    examples/{README.md,{cafe,rest-assured}/{pom.xml,src},python/{orders.py,pay.py,python-client.yaml,verify_receipt.py}}
    examples/postgresql/{patroni.yml,cloudnative-pg.yaml} examples/prometheus/{prometheus.yml,machine-alerts.yml} examples/sign-in
    examples/typescript/{package.json,package-lock.json,pay.ts,tsconfig.json})
# A service that was started in its folder has left its data there.
ARCHIVE_PROGRAMS=({node,wallet,explorer}-service/target/quarkus-app/{quarkus-run.jar,app,lib,quarkus} cli/target/rensa-cli/{rensa,lib})
ARCHIVE_BUILD=target/archive-build

archive_command() {
    local folder='' build=yes argument programs=$root missing name partial
    for argument in "$@"; do
        case $argument in
            --no-build) build=no ;;
            '' | -*) fail "Usage: ./rensa $ARCHIVE_USAGE" ;;
            *) [ -z "$folder" ] && folder=$argument || fail "Usage: ./rensa $ARCHIVE_USAGE" ;;
        esac
    done
    folder=${folder:-$home/archive}
    mkdir -p "$folder" 2>/dev/null && [ -w "$folder" ] || fail "The archive cannot be written to $folder. Name another folder."
    build_hold
    [ "$build" = no ] || archive_build
    missing=$(root=$programs archive_missing)
    [ -z "$missing" ] || fail "$missing is not built. Leave --no-build out, or run ./mvnw package -DskipTests."
    name=rensa-$(RENSA_TAG='' images_tag)
    partial=$(mktemp -d "$folder/.partial.XXXXXX")
    # Nobody sees half an archive, because it is renamed at the end.
    (
        trap 'rm -rf "$partial"' EXIT
        trap 'exit 130' INT TERM
        archive_collect "$partial/$name" "${name#rensa-}" "$programs" && archive_pack "$partial" "$name" \
            && mv "$partial/$name.tar.gz" "$folder/"
    ) || fail "The archive could not be written to $folder. The reason is above."
    say "The archive is $folder/$name.tar.gz."
    root=$programs archive_runs_on_macos \
        || say "It runs only on Linux, because the build lacks $MAVEN_MACOS_LIBRARY. docs/internals/releasing.md says how to add it." >&2
    rm -rf "${root:?}/$ARCHIVE_BUILD"
}

# Sets programs to the folder that has the build. A copy of the sources leaves the files of a running network alone.
archive_build() {
    local path
    jdk_use
    say "Building for Linux and macOS …"
    programs=$root/$ARCHIVE_BUILD
    rm -rf "$programs"
    for path in "$root"/{mvnw,.mvn,pom.xml,{*,libs/*,testing/*}/{pom.xml,src/main},libs/service-base/src/pages}; do
        archive_copy "$root" "$programs" "${path#"$root"/}" || fail "The sources could not be copied to $programs."
    done
    root=$programs build_product "$MAVEN_WITH_MACOS" || fail "The build failed."
}

# Takes two folders, and the path to copy from the first to the second.
archive_copy() {
    mkdir -p "$2/$(dirname "$3")" && cp -R "$1/$3" "$2/$3"
}

# The other native libraries have all systems in one jar.
archive_runs_on_macos() {
    local folder
    for folder in {node,wallet,explorer}-service/target/quarkus-app/lib/main cli/target/rensa-cli/lib; do
        set -- "$root/$folder"/*"$MAVEN_MACOS_LIBRARY"*.jar
        [ -e "$1" ] || return 1
    done
}

# Takes the folder to fill, the version, and the folder that has the build.
archive_collect() {
    local path
    tracked_copy "$1" "${ARCHIVE_CONTENT[@]}" || return 1
    for path in "${ARCHIVE_PROGRAMS[@]}"; do
        archive_copy "$3" "$1" "$path" || return 1
    done
    printf '%s\n' "$2" >"$1/VERSION" && chmod -R u+w,go-w,a+rX "$1" \
        && archive_share "$1/node-service" "$1/wallet-service" && archive_share "$1/wallet-service" "$1/explorer-service"
}

# Links the second service's libraries to equal ones of the first, so that tar stores them once.
archive_share() {
    local copy original
    for copy in "$2"/target/quarkus-app/lib/*/*.jar; do
        original=$1${copy#"$2"}
        ! cmp -s "$original" "$copy" || ln -f "$original" "$copy" || return 1
    done
}

# Takes a folder and the name in it. The files belong to root, because root would otherwise unpack them with our user id.
archive_pack() {
    local owner=(--uid 0 --gid 0)
    case $(tar --version) in *GNU*) owner=(--owner 0 --group 0) ;; esac
    # Without the variable, macOS adds a file of metadata beside each file.
    COPYFILE_DISABLE=1 tar -c -z -f - --numeric-owner "${owner[@]}" -C "$1" "$2" >"$1/$2.tar.gz"
}

# The first program that is missing; nothing if all are there.
archive_missing() {
    local module
    for module in node-service wallet-service explorer-service cli; do
        [ -e "$(build_artifact "$module")" ] || { printf '%s' "$module" && return; }
    done
}

# Ends the script if an unpacked archive cannot carry out the given command.
archive_check() {
    ! build_has_sources || return 0
    case " $ARCHIVE_SOURCE_COMMANDS " in
        *" $1 "*) fail "$1 needs Rensa's sources, which this archive does not contain. Run it in a checkout of version $(cat "$root/VERSION")." ;;
    esac
    # A network can be stopped and inspected without the services' programs.
    case $1 in down | kill | logs | reset) [ ! -e "$(build_artifact cli)" ] || return 0 ;; esac
    [ -z "$(archive_missing)" ] || fail "$root lacks the program of $(archive_missing). Unpack the archive again."
    [[ $OSTYPE != darwin* ]] || archive_runs_on_macos \
        || fail "This archive runs only on Linux, because it was built without $MAVEN_MACOS_LIBRARY. Use a checkout, or another archive."
}
