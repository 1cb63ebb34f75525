#!/bin/sh
# L51: sells items under an etcd lock. The stock is a key in the same etcd.
#
#   etcdctl put stock 100
#   sh etcd_stock.sh plain 30     # a former holder can still write
#   sh etcd_stock.sh checked 30   # prints SUCCESS, or FAILURE if the lock is lost or the stock changed
#
# WORK is the command that runs between the read and the write.
set -eu
case "${1-} ${2-}" in
  "plain "[1-9]* | "checked "[1-9]*) mode=$1 sold=$2 ;;
  *) echo "usage: sh $0 plain|checked COUNT" >&2; exit 2 ;;
esac

get() { etcdctl get --print-value-only "$1"; }
work() { sh -c "${WORK:-sleep 1}"; }
# Fails if the key is gone. A missing key would compare equal to revision 0.
create_revision() {
  etcdctl get -w fields "$1" | sed -n 's/^"CreateRevision" : //p' | grep .
}

# etcdctl runs this script again, and renews the lease until that ends.
if [ -z "${ETCD_LOCK_KEY-}" ]; then
  etcdctl lock --ttl=6 sku-1 sh "$0" "$@"
  exit
fi

if [ "$mode" = plain ]; then
  stock=$(get stock)
  work
  etcdctl put stock $((stock - sold))
  exit
fi

rev=$(create_revision "$ETCD_LOCK_KEY")
stock=$(get stock)
work
# The second condition detects a put that bypassed the lock.
# Blank lines end the conditions, the "then" part and the empty "else" part.
etcdctl txn <<END
create("$ETCD_LOCK_KEY") = "$rev"
value("stock") = "$stock"

put stock $((stock - sold))


END
