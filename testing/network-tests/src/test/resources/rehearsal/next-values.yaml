# Changes to the values of docs/operate/production.md, which apply when a rollback is no longer planned.
node:
  history:
    # Longer than a restart of the follower, and short enough for the validators to delete blocks during the rehearsal.
    window: 90s
    # The volumes of this cluster have no size.
    allBlocksSize: ""
  extraEnv:
    - {name: RENSA_HISTORY_ALLOW_SHORT_WINDOW, value: "true"}
wallet:
  backup:
    schedule: "*/2 * * * *"
