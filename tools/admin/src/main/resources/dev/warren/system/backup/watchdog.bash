# Usage: bash watchdog.bash SECONDS ATTEMPTS PGBACKREST --config=FILE ARGUMENT...
# Stops a call of pgBackRest that makes no progress for SECONDS, and exits with 124 if each attempt ends that way.
# pgBackRest's own timeout restarts with every keepalive of an SFTP server, so it can wait for ever.
limit=$1 attempts=$2
shift 2
step=$((limit / 10 + 1))
# More than the keepalives of a server that otherwise hangs.
least_bytes=32768

# The workers inherit this variable. The process that fetches log ahead also serves the later calls of archive-get.
mark=WARREN_BACKUP_CALL=$$
[[ " $* " != *" archive-get "* ]] || mark=WARREN_BACKUP_CALL=$2

# A backup waits until the earlier log is archived, which PostgreSQL's container does.
archive_status=
[[ ! " $* " =~ \ backup\ .*--pg1-path=([^ ]+) ]] || archive_status=${BASH_REMATCH[1]}/pg_wal/archive_status

# A slow upload of log shows its progress to that backup in the access time of its status file. The time of
# modification tells how far the archive is behind.
status_file=
[[ ! " $* " =~ \ archive-push\ ([^ ]+)/([^ ]+) ]] || status_file=${BASH_REMATCH[1]}/archive_status/${BASH_REMATCH[2]}.ready

look_at_log() {
  [[ $archive_status ]] || return 0
  ready=("$archive_status"/*.ready)
  touched=$(stat -c %x "${ready[0]}" 2>/dev/null)
}

log_has_advanced() {
  [[ $touched ]] || return 1
  local now
  if now=$(stat -c %x "${ready[0]}" 2>/dev/null); then
    [[ $now != "$touched" ]]
  else
    # A single file is no backlog, or the usual uploads would hide a backup that hangs.
    ((${#ready[@]} > 1))
  fi
}

processes() { grep -lszxF -- "$mark" /proc/[0-9]*/environ | cut -d / -f 3; }

# The file io does not count the traffic of SFTP.
bytes_moved() { # PID...
  local total=0 pid bytes sockets
  sockets=$(ss -tinpHO)
  for pid; do
    for bytes in $({ cat "/proc/$pid/io"; grep -F "pid=$pid," <<<"$sockets"; } 2>/dev/null |
      grep -oE '([rw]char|bytes_acked|bytes_received): ?[0-9]+' | cut -d : -f 2); do
      total=$((total + bytes))
    done
  done
  echo $total
}

waits_for_disk() { # PID...
  local pid
  for pid; do ! grep -qs '^State:.D' "/proc/$pid/status" || return 0; done
  return 1
}

# Returns when the call has ended, which closes the descriptor 3, and fails when it has stalled.
await_end() {
  local idle=0 before=0 now pids ready touched=
  while look_at_log; read -rt $step -u 3; [ $? -gt 128 ]; do
    pids=$(processes)
    now=$(bytes_moved $pids)
    # The first step does not count, because even an upload that hangs has read its program and its file.
    [[ ! $status_file ]] || ((before == 0 || now - before < least_bytes)) || touch -ac "$status_file"
    # The sum falls when a worker or a connection ends.
    if ((now < before || now - before >= least_bytes)) || waits_for_disk $pids; then
      idle=0 before=$now
    elif log_has_advanced; then
      # The longer pgBackRest has waited for the log, the longer it pauses before it looks again.
      limit=$((limit + idle + step)) idle=0
    elif (((idle += step) >= limit)); then
      return 1
    fi
  done
}

exec 4>&1
for ((attempt = 1; attempt <= attempts; attempt++)); do
  exec 3< <(env "$mark" "$@" >&4 3<&- 4>&-; exit $?)
  call=$!
  if await_end; then
    wait $call
    exit
  fi
  # After SIGTERM, pgBackRest would close its connection, and hang again.
  kill -KILL $(processes) 2>/dev/null
  wait $call
  echo "ERROR: pgBackRest was stopped, because it made no progress for $limit seconds." >&2
done
exit 124
