# Builds what runs, when the sources are newer than it.

# Only an unpacked archive has this file.
build_has_sources() {
    [ ! -e "$root/VERSION" ]
}

build_artifact() {
    case $1 in
        cli) printf '%s' "$root/cli/target/rensa-cli/lib/rensa-cli.jar" ;;
        network-tests) printf '%s' "$root/network-tests/target/classes" ;;
        benchmarks) printf '%s' "$root/benchmarks/target/lib/jmh-core.jar" ;;
        *) printf '%s' "$root/$1/target/quarkus-app/quarkus-run.jar" ;;
    esac
}

# Takes a service, such as node.
build_native_artifact() {
    set -- "$root/$1-service"/target/*-runner
    printf '%s' "$1"
}

# The first source of a module that passes the given tests of find.
build_sources() {
    local module=$1
    shift
    find "$root/pom.xml" "$root"/{protocol,service-base,client,"$module"}/{pom.xml,src/main} "$root/service-base/src/pages" \
        "$@" -print | head -n 1
}

# Maven leaves an artifact alone whose inputs only look newer, so the last successful build counts beside its date. Folders count
# too: a file that was deleted is seen in its folder's date alone.
# With the argument benchmarks that module counts too, and network-tests, which it uses.
build_is_stale() {
    local module artifact stamp=$home/built${1:+-$1}
    build_has_sources || return 1
    for module in node-service wallet-service explorer-service cli ${1:+network-tests "$1"}; do
        artifact=$(build_artifact "$module")
        [ -e "$artifact" ] || return 0
        [ -e "$stamp" ] || stamp=$artifact
        [ -z "$(build_sources "$module" -newer "$artifact" -newer "$stamp")" ] || return 0
    done
    return 1
}

build_if_needed() {
    build_wait
    build_is_stale "$@" || return 0
    build_alone build_if_still_needed "$@" || exit
}

# Another command may have built meanwhile.
build_if_still_needed() {
    build_is_stale "$@" || return 0
    build_check_nothing_runs
    build_forget_deleted
    local began=$SECONDS
    say "Building …"
    mkdir -p "$home"
    touch "$home/built.new"
    build_product ${1:+"-P$1"} || fail "The build failed."
    mv "$home/built.new" "$home/built${1:+-$1}"
    say "Built in $((SECONDS - began)) s."
}

# A link that names the process that builds. It belongs to the checkout, because several networks may share one.
build_lock() {
    printf '%s' "$root/target/build.lock"
}

# Runs a command while it holds the lock. The shell of its own outlives a killed ./rensa, as Maven does.
build_alone() (
    lock=$(build_lock)
    # bash 3.2 has no BASHPID.
    id=$(exec sh -c 'echo $PPID')
    owner=$(build_owner "$id")
    mkdir -p "$root/target" 2>/dev/null
    until ln -s "$owner" "$lock" 2>/dev/null; do
        # In a folder that cannot be written, Maven names the cause.
        [ -L "$lock" ] || break
        if build_is_running; then build_wait; else rm -f "$lock" || break; fi
    done
    trap 'rm -f "$lock"' EXIT
    "$@"
)

# Identifies a process. Its number alone does not, because the system reuses numbers.
build_owner() {
    printf '%s ' "$1"
    { process_command "$1" && cut -d ' ' -f 22 "/proc/$1/stat" || LC_ALL=C TZ=UTC ps -o lstart= -p "$1"; } 2>/dev/null | cksum
}

build_is_running() {
    local owner
    owner=$(readlink "$(build_lock)") && [ "$owner" = "$(build_owner "${owner%% *}")" ]
}

build_wait() {
    build_is_running || return 0
    say "Waiting for the build that another ./rensa command has started …" >&2
    while build_is_running; do sleep 1; done
}

# Packages only what runs. Tests and static checks are neither run nor downloaded.
build_product() {
    build_maven "$MAVEN_WITH_MACOS" --threads 1C -Dmaven.test.skip -Dunchecked "$@" package
}

build_prepare() {
    build_wait
    build_check_nothing_runs
    build_forget_deleted
}

build_check_nothing_runs() {
    [ -z "$(process_running)" ] || fail "The running network uses the files that would be rebuilt. Stop it first: ./rensa down."
}

# Maven copies resources and takes none away: a template or a migration that was deleted since the last build would be built in again.
build_forget_deleted() {
    local module part left
    for module in protocol service-base node-service wallet-service explorer-service; do
        for part in main:classes test:test-classes; do
            left=$(build_left_over "$root/$module/src/${part%:*}/resources" "$root/$module/target/${part#*:}")
            if [ -n "$left" ]; then
                say "$module is built from scratch, because its last build contains a file that its sources no longer have: ${left#./}"
                rm -rf "$root/$module/target"
            fi
        done
    done
}

# The first file beside the classes that is not one of the resources any more; nothing if all are.
build_left_over() {
    [ -d "$2" ] || return 0
    (cd "$2" && find . -type f ! -name '*.class' -print) | while read -r file; do
        if [ ! -e "$1/$file" ] && [ ! -e "$root/service-base/src/pages/$file" ]; then
            printf '%s' "$file"
            break
        fi
    done
}

# The targets are test classes of the node; Maven fetches Jazzer the first time. What is found stays in fuzz/ of RENSA_HOME.
build_fuzz() {
    jdk_use
    build_maven -Dunchecked -Pfuzz -pl node-service -am process-test-classes || fail "The build failed."
    mkdir -p "$home/fuzz"
    exec "$JAVA_HOME/bin/java" --enable-native-access=ALL-UNNAMED \
        "-Drensa.root=$root" \
        -cp "$root/node-service/target/test-classes:$root/node-service/target/classes:$(cat "$root/node-service/target/fuzz.classpath")" \
        dev.rensa.node.fuzz.FuzzRun "$home/fuzz" "$@"
}
