# Prints a table of a chart's values: each key below a comment that begins with "# --", its default, and the comment.

function row(path, value) {
    gsub(/\|/, "\\|", value)
    printf "| `%s` | %s | %s |\n", path, (value == "" || value ~ /^<pre>/ ? value : "`" value "`"), description
    description = ""
}

# A default of several lines keeps its line breaks and its indentation.
function flush() {
    if (open == "") return
    row(open, block == "" ? "" : "<pre>" block "</pre>")
    open = ""
    block = ""
}

BEGIN { print "| value | default | description |\n|---|---|---|" }

/^ *$/ { next }

/^ *# -- / {
    flush()
    sub(/^ *# -- /, "")
    description = $0
    next
}

/^ *#/ { next }

{
    match($0, /^ */)
    depth = RLENGTH / 2
    line = substr($0, RLENGTH + 1)
    if (open != "" && depth > open_depth) {
        block = block (block == "" ? "" : "<br>") substr($0, 2 * open_depth + 3)
        next
    }
    flush()
    colon = index(line, ":")
    key[depth] = substr(line, 1, colon - 1)
    value = substr(line, colon + 2)
    path = key[0]
    for (level = 1; level <= depth; level++) path = path "." key[level]
    if (description == "") next
    if (value == "") {
        open = path
        open_depth = depth
    } else {
        row(path, value)
    }
}

END { flush() }
