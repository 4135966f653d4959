# Everything that Redocly recommends is an error here.
extends:
  - recommended-strict
rules:
  # /dead-letters/redrives/{id} is no dead letter: those are named by UUIDs.
  no-ambiguous-paths: off
