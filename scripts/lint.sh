# ./rensa test scripts: the static checks of shell, Python and JavaScript. They find their files themselves.

# .ci/exempt.txt lists the files that are older than their check. A file leaves it by a "# " before its line.
# This checksum covers all its paths, so no file can join them. It never changes.
LINT_EXEMPT_CHECKSUM='2392948683 9028'

# With --write it formats Python and JavaScript first.
lint_scripts() (
    local write=${1:-} files failed=''
    case $* in '' | --write) ;; *) fail "Usage: ./rensa test scripts [--write]" ;; esac
    cd "$root" || exit
    lint_exempt_list
    files=$(lint_files) || fail "The checks need Git to find their files."
    lint_shell "$(sed -n 's/^shell //p' <<<"$files")" || failed="$failed, shell"
    lint_python "$(sed -n 's/^python //p' <<<"$files")" "$write" || failed="$failed, Python"
    lint_javascript "$(sed -n 's/^javascript //p' <<<"$files")" "$write" || failed="$failed, JavaScript"
    [ -z "$failed" ] || fail "These checks failed: ${failed#, }. ./rensa test scripts --write corrects the format."
)

lint_exempt_list() {
    local file
    [ "$(sed 's/^# //' .ci/exempt.txt | cksum)" = "$LINT_EXEMPT_CHECKSUM" ] \
        || fail "The paths in .ci/exempt.txt must not change. New files pass the checks. To take a file off, put '# ' before its line."
    while read -r file; do
        [[ $file = '# '* || -f $file ]] || fail "$file no longer exists. Put '# ' before its line in .ci/exempt.txt."
    done <.ci/exempt.txt
}

# Prints the language and the path of each script that is neither ignored nor exempt.
lint_files() (
    set -o pipefail
    local file first shell='^#!.*[/ ](ba|da|k)?sh( |$)'
    # An empty repository lists tracked and untracked files alike, also in a copy without .git.
    repository=$(mktemp -d)
    trap 'rm -rf "$repository"' EXIT
    git init --quiet --bare "$repository" || exit
    git --git-dir="$repository" --work-tree=. -c core.quotePath=false ls-files --others --exclude-standard \
        | grep -vxFf .ci/exempt.txt | while IFS= read -r file; do
        [ -f "$file" ] || continue
        case $file in
            *.sh | *.bash) echo "shell $file" ;;
            *.py) echo "python $file" ;;
            # Bundles of other projects' libraries.
            */assets/libraries/*.min.js) ;;
            *.js | *.mjs | *.cjs | *.jsx | *.ts | *.mts | *.cts | *.tsx) echo "javascript $file" ;;
            *)
                LC_ALL=C read -r -n 100 first <"$file" || true
                if [[ $first =~ $shell ]]; then
                    echo "shell $file"
                elif [[ $first = '#!'*python* ]]; then
                    echo "python $file"
                fi
                ;;
        esac
    done
)

# Runs a command with the lines of the first argument appended, unless there are none.
lint_run() {
    [ -z "$1" ] || tr '\n' '\0' <<<"$1" | xargs -0 "${@:2}"
}

lint_shell() {
    command -v shellcheck >/dev/null || { say "Shell scripts are not checked, because ShellCheck is missing." && return; }
    lint_run "$1" shellcheck
}

lint_python() {
    local tools=$home/tools/python ruff=(--quiet --no-cache --config .ci/python/ruff.toml) status=0
    [ -n "$1" ] || return 0
    lint_has_python || { say "Python is not checked, because Python 3.15 or later with venv is missing." && return; }
    lint_install_python "$tools" || return
    [ -z "$2" ] || lint_run "$1" "$tools/bin/ruff" format "${ruff[@]}" || status=1
    lint_run "$1" "$tools/bin/ruff" check "${ruff[@]}" || status=1
    lint_run "$1" "$tools/bin/ruff" format --diff "${ruff[@]}" || status=1
    # Each file is checked alone, because folders may share a module's name. What it imports is neither installed nor checked.
    lint_run "$(grep -vE '(^|/)(src/test/|test_[^/]*$)|_test\.py$' <<<"$1")" -n 1 "$tools/bin/mypy" --strict \
        --no-error-summary --ignore-missing-imports --follow-imports=silent --cache-dir "$tools/cache" || status=1
    return "$status"
}

lint_has_python() {
    python3 -c 'import ensurepip, sys; sys.exit(sys.version_info < (3, 15))' 2>/dev/null
}

lint_install_python() {
    local wanted
    # A virtual environment works only at its own path, and with the Python that has created it.
    wanted=$({ echo "$1" && cat .ci/python/requirements.txt && python3 --version; } | cksum)
    [ "$(cat "$1/installed" 2>/dev/null)" != "$wanted" ] || return 0
    python3 -m venv --clear "$1" \
        && "$1/bin/pip" install --quiet --disable-pip-version-check --no-compile --requirement .ci/python/requirements.txt \
        && echo "$wanted" >"$1/installed"
}

lint_has_node() {
    command -v npm >/dev/null && node -e 'process.exit(parseInt(process.versions.node) < 26 ? 1 : 0)' 2>/dev/null
}

lint_javascript() {
    local tools=libs/service-base/src/test/browsers status=0
    lint_has_node || { say "JavaScript is not checked, because Node.js 26 or later with npm is missing." && return; }
    (cd "$tools" && npm ci --loglevel error --ignore-scripts --no-audit --no-fund) || return
    node "$tools/check.js" || status=1
    lint_run "$1" node "$tools/lint.js" ${2:+"$2"} || status=1
    return "$status"
}
