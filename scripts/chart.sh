# Generates from helm/rensa the table in the chart's README, and k8s/base.

chart_command() {
    case ${1:-} in
        '') chart_make "$root" ;;
        --to) [ $# -eq 2 ] && chart_make "$2" || fail "Usage: ./rensa chart [--to FOLDER]" ;;
        tools) kubetools_find && say "$kubetools" ;;
        *) fail "Usage: ./rensa chart [--to FOLDER]" ;;
    esac
}

chart_make() {
    local helm=helm
    chart_confirm_replacing "$1/helm/rensa/README.md" "$1/helm/rensa/README.md" '^<!-- values -->$'
    chart_confirm_replacing "$1/k8s/base" "$1/k8s/base/kustomization.yaml" '^# Generated from helm/rensa'
    ! kubetools_find || helm=${kubetools%%:*}/helm
    command -v "$helm" >/dev/null || fail "Helm is needed to generate these files."
    mkdir -p "$1/helm/rensa"
    chart_readme >"$1/helm/rensa/README.md.new"
    mv "$1/helm/rensa/README.md.new" "$1/helm/rensa/README.md"
    chart_base "$1/k8s/base"
}

# Takes what will be replaced, then a file and the line in it that show that this command has made it.
chart_confirm_replacing() {
    [ ! -e "$1" ] || grep -qs "$3" "$2" || confirm "$1 exists, and was not generated from the chart. Replace it?" \
        || fail "Nothing was written. Choose another folder, or add --yes."
}

# The README with a new table between its two marks.
chart_readme() {
    local chart=$root/helm/rensa
    awk '{ print } /^<!-- values -->$/ { exit }' "$chart/README.md"
    printf '\n'
    awk -f "$root/scripts/chart-values.awk" "$chart/values.yaml"
    printf '\n'
    awk '/^<!-- end of values -->$/ { tail = 1 } tail { print }' "$chart/README.md"
}

# One file per template, without the labels and annotations of Helm.
chart_base() {
    local work=$1.new file name
    rm -rf "$work"
    mkdir -p "$work"
    "$helm" template rensa "$root/helm/rensa" --namespace rensa --values "$root/k8s/chart-values.yaml" \
        --output-dir "$work" >/dev/null || fail "Helm could not render the chart. The reason is above."
    {
        printf '# Generated from helm/rensa by ./rensa chart, which overwrites changes. Use overlays for your changes.\n'
        printf 'apiVersion: kustomize.config.k8s.io/v1beta1\nkind: Kustomization\nresources:\n'
    } >"$work/kustomization.yaml"
    (cd "$work/rensa/templates" && find . -name '*.yaml' | LC_ALL=C sort) | while read -r file; do
        name=${file#./}
        mkdir -p "$(dirname "$work/$name")"
        sed -e '/^# Source: /d' -e '/^ *helm\.sh\/chart: /d' -e '/^ *helm\.sh\/resource-policy: /d' \
            -e 's/^\( *app\.kubernetes\.io\/managed-by: \)Helm$/\1kustomize/' -e 's/[ ]*$//' \
            "$work/rensa/templates/$name" | chart_without_empty_annotations >"$work/$name"
        printf '  - %s\n' "$name" >>"$work/kustomization.yaml"
    done
    rm -rf "$work/rensa" "$1"
    mv "$work" "$1"
}

# An annotations: that lost its only line, and empty lines.
chart_without_empty_annotations() {
    awk '
        held != "" { match($0, /^ */); if (RLENGTH > depth) print held; held = "" }
        /^ *annotations:$/ { match($0, /^ */); depth = RLENGTH; held = $0; next }
        NF > 0 { print }'
}
