# Runs Maven. The terminal shows its steps, the whole output goes to a log, and a broken download is tried again.

# A build ends before the optimising compiler pays off. The sizes avoid most garbage collections.
MAVEN_JVM='-XX:TieredStopAtLevel=1 -Xmn400m -XX:MetaspaceSize=1g -XX:ReservedCodeCacheSize=1g'
# The profile huge-pages in pom.xml has the reason.
[ ! -d /sys/kernel/mm/transparent_hugepage ] || MAVEN_JVM="$MAVEN_JVM -XX:+UseTransparentHugePages -Xlog:pagesize=off"
MAVEN_ATTEMPTS=3
# What Maven and its wrapper write when another attempt may succeed.
MAVEN_BROKEN_DOWNLOAD='^(\[(ERROR|FATAL)\].*(Could not transfer|failed to transfer|Could not acquire lock)|(wget|curl): Failed to fetch)'
# A failed upload has the same words, but another attempt would be refused too.
MAVEN_FAILED_UPLOAD='^\[ERROR\].*Failed to (deploy|retrieve remote metadata|update metadata)'
# As the first argument, it adds the archive's library for signatures on macOS. Some mirrors lack it, so a build can do without it.
MAVEN_WITH_MACOS=-Pnatives-macos
MAVEN_MACOS_LIBRARY=secp256k1-kmp-jni-jvm-darwin
# Marks the lines that tell maven_progress that time has passed.
MAVEN_TICK=rensa-tick

maven_log() {
    printf '%s' "$home/maven.log"
}

# Takes Maven's arguments. A failure is explained on standard error.
build_maven() {
    build_alone maven_attempts "$@"
}

maven_attempts() {
    local attempt=1
    mkdir -p "$home"
    until maven_run "$@"; do
        if [ "$1" = "$MAVEN_WITH_MACOS" ] && grep -q "^\[ERROR\].*$MAVEN_MACOS_LIBRARY" "$(maven_log)"; then
            say "  Maven cannot download $MAVEN_MACOS_LIBRARY. Building without it, so copies of this build cannot sign on macOS."
            shift
            continue
        fi
        if [ "$attempt" = "$MAVEN_ATTEMPTS" ] || grep -qE "$MAVEN_FAILED_UPLOAD" "$(maven_log)" \
            || ! grep -qE "$MAVEN_BROKEN_DOWNLOAD" "$(maven_log)"; then
            maven_explain >&2
            return 1
        fi
        attempt=$((attempt + 1))
        say "  A download failed. Trying again, attempt $attempt of $MAVEN_ATTEMPTS …"
        sleep $((attempt * 3))
    done
}

# Maven reads .mvn/ of the folder that it starts in.
maven_run() {
    (
        set -o pipefail
        cd "$root" || exit 1
        collector=-XX:+UseSerialGC
        # Java does not start with two collectors.
        case "${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${_JAVA_OPTIONS:-}" in *-XX:+Use*GC*) collector= ;; esac
        MAVEN_OPTS="$MAVEN_JVM ${MAVEN_OPTS:-$collector}" with_progress "$MAVEN_TICK" maven_logged "$@" 2>&1 | maven_progress
    )
}

maven_logged() {
    ./mvnw --batch-mode "$@" 2>&1 </dev/null | tee "$(maven_log)"
}

# Turns Maven's output into one line per step, and repeats a step that takes long.
maven_progress() {
    local line module began=$SECONDS told=$SECONDS files=0 classes=0 tested=' ' state='starting Maven'
    while IFS= read -r line; do
        case $line in
            *"$MAVEN_TICK"*) [ $((SECONDS - told)) -lt 2 ] || maven_print "$state …" ;;
            *'--- compiler:'*':compile '*) maven_tell "compiling $(maven_module "$line")" ;;
            *'--- quarkus:'*':build '*) maven_tell "packaging $(maven_module "$line")" ;;
            *'Downloaded from '*)
                files=$((files + 1))
                [ "$files" != 1 ] || maven_tell "downloading dependencies, which later builds reuse"
                state="downloading dependencies: $files files so far"
                ;;
            *'Downloading from '*/rocksdbjni-*.jar) maven_tell "downloading RocksDB, the largest dependency" ;;
            '[INFO] Running dev.rensa.'*)
                module=${line#*dev.rensa.}
                module=${module%%.*}
                case $tested in
                    *" $module "*) ;;
                    *) tested="$tested$module " && maven_tell "testing $module" ;;
                esac
                ;;
            *'Tests run: '*'<<< '*' in dev.rensa.'*) maven_print "FAILED: ${line##* in dev.rensa.}" ;;
            *'Tests run: '*' in dev.rensa.'*)
                classes=$((classes + 1))
                state="$classes test classes are done, the last is ${line##* in dev.rensa.}"
                ;;
        esac
    done
}

maven_module() {
    local module=${1##*@ rensa-}
    printf '%s' "${module% ---*}"
}

maven_tell() {
    state=$1
    maven_print "$1"
}

maven_print() {
    told=$SECONDS
    printf '  %d:%02d  %s\n' $(((told - began) / 60)) $(((told - began) % 60)) "$1"
}

# Shows Maven's errors without its general advice, then the cause and the next step.
maven_explain() {
    local log
    log=$(maven_log)
    say
    if grep -qE '^\[(ERROR|FATAL)\]' "$log"; then
        # Maven repeats its errors at the end, after those that tests have logged. It does not repeat the compiler's warnings.
        grep -E '^\[WARNING\] .*\.java:\[' "$log" | head -n 10
        awk '/BUILD FAILURE/ { count = 0 }
            /To see the full stack trace/ { exit }
            /^\[(ERROR|FATAL)\] +[^ ]/ { lines[count++] = $0 }
            END { for (i = 0; i < count && i < 20; i++) print substr(lines[i], 1, 600) }' "$log"
    else
        tail -n 10 "$log"
    fi
    say
    if grep -q 'No space left on device' "$log"; then
        say "The disk is full. Free 2 GB for this folder and ~/.m2, then repeat the command."
    elif grep -qE '^\[(ERROR|FATAL)\].*(PKIX|SSLHandshake)' "$log"; then
        say "The JDK does not trust the certificate of the Maven repository. Add your proxy's certificate to its cacerts with keytool."
    elif grep -qE "$MAVEN_FAILED_UPLOAD.*[(]file:" "$log"; then
        say "The repository's folder cannot be written. Check its path and its permissions."
    elif grep -qE "$MAVEN_FAILED_UPLOAD" "$log"; then
        say "The upload failed. Check the repository's address, and the status above:"
        say "  401 or 403: the credentials in ~/.m2/settings.xml are missing or wrong, or do not permit uploads."
        say "  400 or 409: the repository already has this version, or it takes only releases and this is a snapshot."
    elif grep -qE "$MAVEN_BROKEN_DOWNLOAD" "$log"; then
        say "A download failed $MAVEN_ATTEMPTS times. Check the connection; a proxy or a mirror belongs in ~/.m2/settings.xml."
        say "Then repeat the command. It keeps what has arrived."
    elif grep -qE '^\[(ERROR|FATAL)\].*(Could not find artifact|was not found in)' "$log"; then
        say "The Maven repository lacks this file. Check the mirror in ~/.m2/settings.xml, then repeat the command with MAVEN_ARGS=-U."
    elif grep -qE 'ZipException|zip END header not found|zip file is empty' "$log"; then
        say "A downloaded file is damaged. Delete its folder in ~/.m2/repository, then repeat the command."
    elif grep -q 'OutOfMemoryError' "$log"; then
        say "The memory ran out. Close other programs, or give Maven more with MAVEN_OPTS=-Xmx2g."
    elif grep -q 'spotless:apply' "$log"; then
        say "Some files are not formatted. Run ./mvnw -Pbenchmarks spotless:apply."
    elif grep -qE 'COMPILATION ERROR|Compilation failure' "$log"; then
        say "The sources do not compile. Correct the lines above, or compare them with git diff."
    fi
    say "Maven's whole output is in $log."
}
