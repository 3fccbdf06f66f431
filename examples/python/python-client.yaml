# The generated code is used as it is: no formatter needs to run on it.
post_hooks: []
