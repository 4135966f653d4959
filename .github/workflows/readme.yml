name: README

on: [push, pull_request]

permissions:
  contents: read

jobs:
  commands:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - if: runner.os == 'macOS'
        run: brew install rabbitmq
      - name: Run the README's commands as on a laptop
        run: |
          unset CI
          ./warren up
          ./warren demo
          .ci/readme-order
          ./warren fixture confirmed
          ./warren down
          ./warren test

  compose:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Run the manual's Compose block
        run: .ci/readme-compose
      - if: failure()
        run: docker compose logs --tail 200
