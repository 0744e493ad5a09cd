cp /bin/chown /bin/grep /; touch /file
gosu 33 /chown 33 /file; gosu 33 setcap cap_chown=ep /chown
setcap cap_chown,cap_setuid=ep /chown; getcap /chown; gosu 33 /chown 33 /file; stat -c %u /file
setcap cap_kill=p /grep; gosu 33 /grep -E 'Cap(Prm|Eff)' /proc/self/status
setcap cap_net_admin=ep /grep; env /grep
chown 1 /grep; cat /bin/true >/chown; getcap /grep /chown
