// The sysctls of Linux that have no effect here, with their usual values after boot.

import { LINK_SYSCTLS } from '@netreel/kernel';

/** Names by their folder. One without a value has 0, and `|` parts the numbers of a value. */
const FOLDERS = {
  'fs': `aio-max-nr=65536 aio-nr dir-notify-enable=1 file-max=9223372036854775807 file-nr=1024|0|9223372036854775807
    lease-break-time=45 leases-enable=1 mount-max=100000 nr_open=1048576 overflowgid=65534 overflowuid=65534
    pipe-max-size=1048576 pipe-user-pages-hard pipe-user-pages-soft=16384 protected_fifos protected_hardlinks
    protected_regular protected_symlinks suid_dumpable`,
  'fs.epoll': `max_user_watches=890000`,
  'fs.inotify': `max_queued_events=16384 max_user_instances=128 max_user_watches=65536`,
  'fs.mqueue': `msg_default=10 msg_max=10 msgsize_default=8192 msgsize_max=8192 queues_max=256`,
  'kernel': `acct=4|2|30 auto_msgmni bpf_stats_enabled cad_pid=1 cap_last_cap=40 core_pattern=core core_pipe_limit
    core_uses_pid ctrl-alt-del dmesg_restrict domainname=(none) ftrace_dump_on_oops ftrace_enabled=1 hardlockup_panic
    hung_task_check_count=4194304 hung_task_check_interval_secs hung_task_panic hung_task_timeout_secs=120
    hung_task_warnings=10 io_uring_disabled io_uring_group=-1 kexec_load_disabled kptr_restrict max_lock_depth=1024
    modprobe=/sbin/modprobe modules_disabled msg_next_id=-1 msgmax=8192 msgmnb=16384 msgmni=32000 ngroups_max=65536
    nmi_watchdog numa_balancing oops_limit=10000 ostype=Linux overflowgid=65534 overflowuid=65534 panic panic_on_io_nmi
    panic_on_oops panic_on_rcu_stall panic_on_unrecovered_nmi panic_on_warn panic_print perf_cpu_time_max_percent=25
    perf_event_max_sample_rate=100000 perf_event_max_stack=127 perf_event_mlock_kb=516 perf_event_paranoid=2
    pid_max=4194304 print-fatal-signals printk=4|4|1|7 printk_delay printk_devkmsg=ratelimit printk_ratelimit=5
    printk_ratelimit_burst=10 randomize_va_space=2 sched_autogroup_enabled=1 sched_cfs_bandwidth_slice_us=5000
    sched_child_runs_first sched_rr_timeslice_ms=100 sched_rt_period_us=1000000 sched_rt_runtime_us=950000
    sched_schedstats sem=32000|1024000000|500|32000 sem_next_id=-1 shm_next_id=-1 shm_rmid_forced
    shmall=18446744073692774399 shmmax=18446744073692774399 shmmni=4096 soft_watchdog=1 softlockup_all_cpu_backtrace
    softlockup_panic sysctl_writes_strict=1 sysrq=1 tainted task_delayacct threads-max=31360 timer_migration=1
    unknown_nmi_panic unprivileged_bpf_disabled=2 unprivileged_userns_clone=1 warn_limit watchdog=1
    watchdog_thresh=10`,
  'kernel.keys': `gc_delay=300 maxbytes=20000 maxkeys=200 root_maxbytes=25000000 root_maxkeys=1000000`,
  'kernel.pty': `max=4096 reserve=1024`,
  'kernel.random': `entropy_avail=256 poolsize=256 urandom_min_reseed_secs=60 write_wakeup_threshold=256`,
  'kernel.yama': `ptrace_scope=1`,
  'net.bridge': `bridge-nf-call-arptables=1 bridge-nf-filter-pppoe-tagged bridge-nf-filter-vlan-tagged
    bridge-nf-pass-vlan-input-dev`,
  'net.core': `bpf_jit_enable=1 bpf_jit_harden bpf_jit_kallsyms=1 bpf_jit_limit=264241152 busy_poll busy_read
    default_qdisc=fq_codel dev_weight=64 dev_weight_rx_bias=1 dev_weight_tx_bias=1 devconf_inherit_init_net
    fb_tunnels_only_for_init_net flow_limit_cpu_bitmap flow_limit_table_len=4096 gro_normal_batch=8
    high_order_alloc_disable max_skb_frags=17 mem_pcpu_rsv=256 message_burst=10 message_cost=5 netdev_budget=300
    netdev_budget_usecs=8000 netdev_max_backlog=1000 netdev_rss_key= netdev_tstamp_prequeue=1
    netdev_unregister_timeout_secs=10 optmem_max=20480 rmem_default=212992 rps_default_mask rps_sock_flow_entries
    skb_defer_max=64 tstamp_allow_data=1 txq_reselection_ms=1000 txrehash=1 warnings wmem_default=212992
    xfrm_acq_expires=30 xfrm_aevent_etime=10 xfrm_aevent_rseqth=2 xfrm_larval_drop=1`,
  'net.ipv4': `cipso_cache_bucket_size=10 cipso_cache_enable=1 cipso_rbm_optfmt cipso_rbm_strictvalid=1
    fib_multipath_hash_fields=7 fib_multipath_hash_policy fib_multipath_hash_seed fib_multipath_use_neigh
    fib_notify_on_flag_change fib_sync_mem=524288 fwmark_reflect icmp_echo_enable_probe icmp_echo_ignore_broadcasts=1
    icmp_errors_extension_mask icmp_errors_use_inbound_ifaddr icmp_ignore_bogus_error_responses=1 icmp_msgs_burst=50
    icmp_msgs_per_sec=1000 icmp_ratemask=6168 igmp_link_local_mcast_reports=1 igmp_max_memberships=20 igmp_max_msf=10
    igmp_qrv=2 inet_peer_maxttl=600 inet_peer_minttl=120 inet_peer_threshold=65664 ip_autobind_reuse ip_default_ttl=64
    ip_dynaddr ip_early_demux=1 ip_forward_update_priority=1 ip_forward_use_pmtu ip_local_reserved_ports=
    ip_no_pmtu_disc ipfrag_high_thresh=4194304 ipfrag_low_thresh=3145728 ipfrag_max_dist=64 ipfrag_secret_interval
    ipfrag_time=30 nexthop_compat_mode=1 ping_group_range=0|2147483647 raw_l3mdev_accept=1 tcp_adv_win_scale=1
    tcp_app_win=31 tcp_available_ulp= tcp_backlog_ack_defer=1 tcp_challenge_ack_limit=2147483647
    tcp_child_ehash_entries tcp_comp_sack_delay_ns=1000000 tcp_comp_sack_nr=44 tcp_comp_sack_rtt_percent=33
    tcp_comp_sack_slack_ns=10000 tcp_dsack=1 tcp_early_demux=1 tcp_ecn_option=2
    tcp_ecn_option_beacon=3 tcp_ehash_entries=32768 tcp_fack tcp_fastopen=1 tcp_fastopen_blackhole_timeout_sec
    tcp_fastopen_key=00000000-00000000-00000000-00000000 tcp_fwmark_accept tcp_invalid_ratelimit=500 tcp_l3mdev_accept
    tcp_limit_output_bytes=1048576 tcp_low_latency tcp_max_orphans=16384 tcp_max_reordering=300
    tcp_max_tw_buckets=16384 tcp_mem=45000|60000|90000 tcp_migrate_req tcp_min_rtt_wlen=300 tcp_min_snd_mss=48
    tcp_no_ssthresh_metrics_save=1 tcp_pacing_ca_ratio=120
    tcp_pacing_ss_ratio=200 tcp_pingpong_thresh=1 tcp_plb_cong_thresh=128 tcp_plb_enabled tcp_plb_idle_rehash_rounds=3
    tcp_plb_rehash_rounds=12 tcp_plb_suspend_rto_sec=60 tcp_rcvbuf_low_rtt
    tcp_recovery=1 tcp_reflect_tos tcp_reordering=3 tcp_retrans_collapse=1 tcp_rfc1337 tcp_rto_max_ms=120000
    tcp_rto_min_us=200000 tcp_shrink_window tcp_stdurg tcp_thin_linear_timeouts tcp_tso_rtt_log=9 tcp_tso_win_divisor=3
    tcp_tw_reuse_delay=1000 tcp_workaround_signed_windows udp_child_hash_entries udp_early_demux=1
    udp_hash_entries=2048 udp_l3mdev_accept udp_mem=90000|120000|180000 udp_rmem_min=4096 udp_wmem_min=4096
    xfrm4_gc_thresh=32768`,
  'net.ipv4.conf.all': `accept_redirects send_redirects=1`,
  'net.ipv4.neigh.default': `gc_interval=30 gc_thresh1=128 gc_thresh2=512 gc_thresh3=1024`,
  'net.ipv4.route': `error_burst=1250 error_cost=250 flush= gc_elasticity=8 gc_interval=60 gc_min_interval
    gc_min_interval_ms=500 gc_thresh=-1 gc_timeout=300 max_size=2147483647 min_adv_mss=256 min_pmtu=552 mtu_expires=600
    redirect_load=5 redirect_number=9 redirect_silence=5120`,
  'net.ipv4.vs': `am_droprate=10 amemthresh=1024 backup_only cache_bypass conn_reuse_mode=1 conntrack drop_entry
    drop_packet expire_nodest_conn expire_quiescent_template ignore_tunneled nat_icmp_send pmtu_disc=1 run_estimation=1
    schedule_icmp secure_tcp sloppy_sctp sloppy_tcp snat_reroute=1 sync_threshold=3|50`,
  'net.ipv6': `anycast_src_echo_reply auto_flowlabels=1 bindv6only fib_multipath_hash_fields=7
    fib_multipath_hash_policy fib_notify_on_flag_change flowlabel_consistency=1 flowlabel_reflect
    flowlabel_state_ranges fwmark_reflect idgen_delay=1 idgen_retries=3 ioam6_id=16777215
    ioam6_id_wide=72057594037927935 ip6frag_high_thresh=4194304 ip6frag_low_thresh=3145728 ip6frag_secret_interval
    ip6frag_time=60 max_dst_opts_length=2147483647 max_dst_opts_number=8 max_hbh_length=2147483647
    max_hbh_opts_number=8 mld_max_msf=64 mld_qrv=2 seg6_flowlabel xfrm6_gc_thresh=32768`,
  'net.ipv6.icmp': `echo_ignore_all echo_ignore_anycast echo_ignore_multicast error_anycast_as_unicast
    errors_extension_mask ratelimit=1000 ratemask=0-1,3-127`,
  'net.ipv6.neigh.default': `gc_interval=30 gc_thresh1=128 gc_thresh2=512 gc_thresh3=1024`,
  'net.ipv6.route': `flush= gc_elasticity=9 gc_interval=30 gc_min_interval gc_min_interval_ms=500 gc_thresh=1024
    gc_timeout=60 max_size=2147483647 min_adv_mss=1220 mtu_expires=600 skip_notify_on_dev_down`,
  'net.mptcp': `add_addr_timeout=120 allow_join_initial_addr_port=1 available_path_managers=kernel|userspace
    available_schedulers=default blackhole_timeout=3600 checksum_enabled close_timeout=60 enabled=1 path_manager=kernel
    pm_type scheduler=default stale_loss_cnt=4 syn_retrans_before_tcp_fallback=2`,
  'net.netfilter': `nf_conntrack_acct nf_conntrack_buckets=65536 nf_conntrack_checksum=1 nf_conntrack_count
    nf_conntrack_events=2 nf_conntrack_expect_max=1024 nf_conntrack_frag6_high_thresh=4194304
    nf_conntrack_frag6_low_thresh=3145728 nf_conntrack_frag6_timeout=60 nf_conntrack_generic_timeout=600
    nf_conntrack_gre_timeout=30 nf_conntrack_gre_timeout_stream=180 nf_conntrack_helper nf_conntrack_icmp_timeout=30
    nf_conntrack_icmpv6_timeout=30 nf_conntrack_log_invalid nf_conntrack_sctp_timeout_closed=10
    nf_conntrack_sctp_timeout_cookie_echoed=3 nf_conntrack_sctp_timeout_cookie_wait=3
    nf_conntrack_sctp_timeout_established=210 nf_conntrack_sctp_timeout_heartbeat_sent=30
    nf_conntrack_sctp_timeout_shutdown_ack_sent=3 nf_conntrack_sctp_timeout_shutdown_recd=3
    nf_conntrack_sctp_timeout_shutdown_sent=3 nf_conntrack_tcp_be_liberal nf_conntrack_tcp_ignore_invalid_rst
    nf_conntrack_tcp_loose=1 nf_conntrack_tcp_max_retrans=3 nf_conntrack_tcp_timeout_close=10
    nf_conntrack_tcp_timeout_close_wait=60 nf_conntrack_tcp_timeout_established=432000
    nf_conntrack_tcp_timeout_fin_wait=120 nf_conntrack_tcp_timeout_last_ack=30 nf_conntrack_tcp_timeout_max_retrans=300
    nf_conntrack_tcp_timeout_syn_recv=60 nf_conntrack_tcp_timeout_syn_sent=120 nf_conntrack_tcp_timeout_time_wait=120
    nf_conntrack_tcp_timeout_unacknowledged=300 nf_conntrack_timestamp nf_conntrack_udp_timeout=30
    nf_conntrack_udp_timeout_stream=120 nf_hooks_lwtunnel nf_log_all_netns`,
  'net.unix': `max_dgram_qlen=512`,
  'user': `max_cgroup_namespaces=15680 max_inotify_instances=128 max_inotify_watches=65536 max_ipc_namespaces=15680
    max_mnt_namespaces=15680 max_net_namespaces=15680 max_pid_namespaces=15680 max_time_namespaces=15680
    max_user_namespaces=15680 max_uts_namespaces=15680`,
  'vm': `admin_reserve_kbytes=8192 compact_memory= compact_unevictable_allowed=1 compaction_proactiveness=20
    dirty_background_bytes dirty_background_ratio=10 dirty_bytes dirty_expire_centisecs=3000 dirty_ratio=20
    dirty_writeback_centisecs=500 dirtytime_expire_seconds=43200 drop_caches extfrag_threshold=500 hugetlb_shm_group
    laptop_mode legacy_va_layout lowmem_reserve_ratio=256|256|32|0|0 max_map_count=65530 memfd_noexec
    memory_failure_early_kill memory_failure_recovery=1 min_free_kbytes=67584 min_slab_ratio=5 min_unmapped_ratio=1
    mmap_min_addr=65536 mmap_rnd_bits=28 mmap_rnd_compat_bits=8 nr_hugepages nr_hugepages_mempolicy
    nr_overcommit_hugepages numa_stat=1 numa_zonelist_order=Node oom_dump_tasks=1 oom_kill_allocating_task
    overcommit_kbytes overcommit_memory overcommit_ratio=50 page-cluster=3 page_lock_unfairness=5 panic_on_oom
    percpu_pagelist_high_fraction stat_interval=1 stat_refresh= swappiness=60 unprivileged_userfaultfd
    vfs_cache_pressure=100 watermark_boost_factor=15000 watermark_scale_factor=10 zone_reclaim_mode`,
};

const listed = Object.entries(FOLDERS).flatMap(([folder, list]) =>
  list.split(/\s+/).map((entry) => {
    const [name, value = '0'] = entry.split('=');
    return [`${folder}.${name}`, value.replaceAll('|', '\t')] as const;
  }),
);

/** What each interface has, `default` has too, and below `conf` also `all`. */
const ofAllLinks = [...LINK_SYSCTLS].flatMap(([setting, value]) => {
  const [family, group, name] = setting.split('.');
  const links = group === 'conf' ? ['all', 'default'] : ['default'];
  return links.map((link) => [`net.${family}.${group}.${link}.${name}`, value] as const);
});

export const USUAL_SETTINGS: ReadonlyMap<string, string> = new Map([...ofAllLinks, ...listed]);
