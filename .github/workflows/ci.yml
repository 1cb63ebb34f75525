# Tests every push, on Linux and Windows. A tag vVERSION also publishes the downloads and the site; see docs/dev/releasing.md.
name: CI

on: [push, pull_request]

permissions: {}

env:
  LANG: C.UTF-8

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    permissions:
      contents: read
    container: &debian
      image: debian:12
      # Some tests create namespaces and mounts, and some need a process 1 that reaps orphans.
      options: --privileged --init --shm-size 1g
    steps:
      - &install_git
        name: Install Git
        run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git
      - &checkout
        uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/cache@v4
        with:
          path: |
            ~/.cache/ccache
            ~/.cache/lockstep-lint
          key: ci-${{ github.sha }}
          restore-keys: ci-
      - run: .ci/run

  browser:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    permissions:
      contents: read
    container: *debian
    steps:
      - *install_git
      - *checkout
      - uses: actions/cache@v4
        with:
          path: ~/.cache/ccache
          key: browser-${{ github.sha }}
          restore-keys: browser-
      - run: .ci/browser

  # The README's two commands as most users run them: on Ubuntu, without a container, and with sudo.
  ubuntu:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    permissions:
      contents: read
    steps:
      - *checkout
      - run: app/run --version
      - run: tests/run

  zip:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    permissions:
      contents: read
    container: *debian
    steps:
      - *install_git
      - *checkout
      - &install_micromamba
        name: Install micromamba, which downloads Java for Windows
        uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: packaging/windows/make_zip dist
      - uses: actions/upload-artifact@v7
        with:
          name: windows-zip
          path: dist/*.zip
          if-no-files-found: error

  windows:
    needs: zip
    runs-on: windows-latest
    timeout-minutes: 30
    permissions:
      contents: read
    steps:
      - *checkout
      - uses: actions/download-artifact@v8
        with:
          name: windows-zip
          path: dist
      - uses: actions/setup-python@v6
        with:
          python-version: "3.12"
      - run: python -m pip install kazoo
      - run: python tests/windows/check_download.py (Get-Item dist/*.zip).FullName

  package:
    if: github.ref_type == 'tag' && startsWith(github.ref_name, 'v')
    needs: [test, browser, windows]
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    permissions:
      contents: read
    container: *debian
    steps:
      - *install_git
      - *checkout
      - name: Compare the tag with the version in CMakeLists.txt
        run: grep -F "project(lockstep VERSION ${GITHUB_REF_NAME#v} " CMakeLists.txt
      - *install_micromamba
      - run: packaging/release
      - name: Run the Linux archive on a bare Debian 13
        run: |
          apt-get install -y --no-install-recommends debootstrap
          tests/fresh/archive 13 dist/lockstep-*-linux-*.tar.xz
      - uses: actions/upload-artifact@v7
        with:
          name: downloads
          path: |
            dist/lockstep*
            dist/SHA256SUMS
          if-no-files-found: error
      - name: Assemble the site
        run: |
          mkdir site
          cp -r dist/book dist/lockstep.html dist/lockstep.webmanifest dist/lockstep-worker.js dist/lockstep-icon-*.png site
          cp dist/lockstep.html site/index.html
      - uses: actions/upload-pages-artifact@v5
        with:
          path: site

  release:
    needs: package
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: downloads
          path: dist
      - name: Create the release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: gh release create "$GITHUB_REF_NAME" dist/* --verify-tag --generate-notes

  pages:
    needs: release
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    concurrency: pages
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
