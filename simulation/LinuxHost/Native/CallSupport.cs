using SimGraph.Posix;
using static SimGraph.Hosting.Native.SupportLevel;

namespace SimGraph.Hosting.Native;

/// <summary>
/// A row of the table of all system calls, which the dispatcher and the seccomp filter follow. docs/reference/limits.md links to it.
/// </summary>
/// <param name="Level">How the calls are answered.</param>
/// <param name="Names">The calls, separated by spaces.</param>
/// <param name="Note">What a reader of the table must know about the calls.</param>
/// <param name="Error">The errno of calls that always fail.</param>
internal sealed record CallSupport(SupportLevel Level, string Names, string Note, int Error = 0)
{
    /// <summary>The row of all numbers without a name.</summary>
    public static CallSupport Newer { get; } = new(Fails, string.Empty, "As on an older kernel.", ErrorNumber.NotImplemented);

    public static IReadOnlyList<CallSupport> Rows { get; } =
    [
        new(
            Simulated,
            "read write readv writev pread64 pwrite64 preadv pwritev sendfile truncate ftruncate fsync fdatasync sync syncfs msync",
            "With the faults and the durability of the simulated disk and network."),
        new(
            Simulated,
            "open openat creat mkdir mkdirat rmdir unlink unlinkat rename renameat link linkat symlink symlinkat readlink "
                + "readlinkat getdents64 getcwd chdir fchdir flock memfd_create",
            "A folder, symbolic link or named pipe in `/dev/shm` ends the run."),
        new(
            Simulated,
            "stat lstat fstat newfstatat statx statfs fstatfs utime utimes futimesat utimensat umask",
            "One ext4 file system; `/dev/shm` has its own device number."),
        new(
            Simulated,
            "close close_range pipe pipe2 poll ppoll select pselect6 epoll_create epoll_create1 epoll_ctl epoll_wait epoll_pwait "
                + "epoll_pwait2 eventfd eventfd2 signalfd signalfd4 timerfd_create timerfd_settime timerfd_gettime",
            "After 100 polls without blocking or another call, each takes longer, up to 10 ms."),
        new(
            Simulated,
            "socket socketpair listen accept accept4 connect shutdown getsockname getpeername",
            "TCP, UDP, Unix sockets, and netlink to list interfaces. Other kinds cannot be created."),
        new(
            Simulated,
            "fork vfork execve exit exit_group wait4 waitid set_tid_address getpid gettid getppid getpgrp getpgid setpgid getsid "
                + "setsid",
            "Process ids start at 100."),
        new(
            Simulated,
            "rt_sigaction rt_sigpending rt_sigsuspend rt_sigtimedwait rt_sigqueueinfo rt_tgsigqueueinfo kill tkill tgkill pause",
            "Signals stay within the machine."),
        new(
            Simulated,
            "clock_gettime clock_getres gettimeofday time nanosleep clock_nanosleep sched_yield alarm getrandom",
            "The machine's clocks, and random bytes from the seed."),
        new(
            Simulated,
            "uname sysinfo getrusage times getcpu getpriority sched_getaffinity sched_getparam sched_get_priority_max "
                + "sched_get_priority_min",
            "Linux 6.1 with one processor and 4 GiB."),
        new(
            Partial,
            "access faccessat faccessat2 chmod fchmod fchmodat fchmodat2 chown lchown fchown fchownat getuid geteuid getgid getegid "
                + "getresuid getresgid getgroups setuid setgid setreuid setregid setresuid setresgid setfsuid setfsgid setgroups capget "
                + "capset",
            "Of a file's permissions, only that to execute is enforced."),
        new(
            Partial,
            "lseek fallocate renameat2 preadv2 pwritev2",
            "Files have no holes. Punching one, `RENAME_EXCHANGE` and `RWF_` flags fail."),
        new(Partial, "fadvise64 readahead sync_file_range", "Only the descriptor is checked; nothing becomes durable."),
        new(Partial, "mknod mknodat", "No devices. A named pipe always holds 64 KiB."),
        new(
            Partial,
            "inotify_init inotify_init1 inotify_add_watch inotify_rm_watch",
            "Reports the machine's own use of its simulated disk, except for reading folders. A watch ends when its name is "
                + "removed."),
        new(Partial, "dup dup2 dup3", "Descriptors 16 to 47 are reserved for libraries; replacing one ends the run."),
        new(
            Partial,
            "fcntl ioctl",
            "Unknown requests fail, and nothing is a terminal. Deadlocks of locks are not detected. Asking for `SIGIO` ends the "
                + "run, but `FIOASYNC` on a Unix socket is ignored."),
        new(
            Partial,
            "mmap mremap mincore",
            "The simulator chooses the addresses. A read-only shared mapping cannot become writable. All pages are resident, and none "
                + "is huge."),
        new(Partial, "shmget shmat shmdt shmctl", "Commands other than `IPC_STAT` and `IPC_RMID` end the run."),
        new(Partial, "bind", "A Unix socket that is not a stream can get only an automatic name."),
        new(
            Partial,
            "sendto recvfrom sendmsg recvmsg sendmmsg recvmmsg",
            "Descriptors are passed, credentials are not. Urgent data and a timeout of `recvmmsg` end the run."),
        new(
            Partial,
            "setsockopt getsockopt",
            "Kernel TLS, zero copy, UDP offloads and the like fail with `ENOPROTOOPT`. Unknown options are only stored."),
        new(Partial, "clone", "Namespaces and `CLONE_PIDFD` fail. Sharing descriptors with another process ends the run."),
        new(Partial, "futex", "Priority inheritance fails with `ENOSYS`. `FUTEX_WAKE_OP` ends the run."),
        new(
            Partial,
            "getitimer setitimer timer_create timer_settime timer_gettime timer_getoverrun timer_delete",
            "Timers of CPU time never fire, and overruns are not counted."),
        new(Partial, "getrlimit setrlimit prlimit64", "Only for the caller, and only the limit on descriptors is enforced."),
        new(Partial, "prctl", "Names, subreapers and the signal at a parent's end. Filters and unknown options fail with `EINVAL`."),
        new(Partial, "chroot", "Only to `/`, for the root user of an image. Other folders fail with `EPERM`."),
        new(
            Real,
            "rt_sigprocmask rt_sigreturn sigaltstack brk mprotect munmap madvise arch_prctl",
            "They affect only the calling process."),
        new(
            Ignored,
            "sched_setaffinity sched_setparam sched_setscheduler sched_getscheduler setpriority ioprio_set ioprio_get mlock mlock2 "
                + "munlock mlockall munlockall",
            "The seed schedules, and nothing is swapped."),
        new(Ignored, "set_robust_list", "A robust mutex stays locked when its owner ends."),
        new(
            Fails,
            "io_uring_setup io_uring_enter io_uring_register io_setup io_destroy io_submit io_cancel io_getevents io_pgetevents "
                + "copy_file_range vmsplice",
            "Programs use ordinary reads and writes.", ErrorNumber.NotImplemented),
        new(
            Fails,
            "clone3 openat2 execveat rseq membarrier pidfd_open pidfd_getfd pidfd_send_signal futex_waitv futex_wake futex_wait "
                + "futex_requeue get_robust_list sched_getattr sched_setattr sched_rr_get_interval cachestat process_madvise "
                + "process_mrelease",
            "Programs use older calls.", ErrorNumber.NotImplemented),
        new(
            Fails,
            "get_mempolicy set_mempolicy set_mempolicy_home_node mbind migrate_pages move_pages pkey_alloc pkey_free pkey_mprotect "
                + "userfaultfd memfd_secret map_shadow_stack seccomp landlock_create_ruleset landlock_add_rule landlock_restrict_self "
                + "perf_event_open process_vm_readv process_vm_writev kcmp fanotify_init fanotify_mark add_key request_key keyctl "
                + "quotactl quotactl_fd modify_ldt",
            "Kernels can be built without them.", ErrorNumber.NotImplemented),
        new(
            Fails,
            "uselib ustat sysfs _sysctl create_module get_kernel_syms query_module nfsservctl getpmsg putpmsg afs_syscall tuxcall "
                + "security set_thread_area get_thread_area lookup_dcookie epoll_ctl_old epoll_wait_old vserver",
            "Obsolete.", ErrorNumber.NotImplemented),
        new(Fails, "splice tee", "Programs copy the bytes themselves.", ErrorNumber.InvalidArgument),
        new(
            Fails,
            "getxattr lgetxattr fgetxattr listxattr llistxattr flistxattr setxattr lsetxattr fsetxattr removexattr lremovexattr "
                + "fremovexattr name_to_handle_at",
            "File systems may lack them.", ErrorNumber.NotSupported),
        new(
            Fails,
            "unshare setns sethostname setdomainname settimeofday clock_settime adjtimex clock_adjtime mount umount2 "
                + "pivot_root open_tree move_mount fsopen fsconfig fsmount fspick mount_setattr open_by_handle_at swapon swapoff reboot "
                + "kexec_load kexec_file_load init_module finit_module delete_module acct syslog vhangup iopl ioperm bpf ptrace "
                + "personality",
            "As in a restricted container.", ErrorNumber.NotPermitted),
        new(
            Unsupported,
            "semget semop semtimedop semctl msgget msgsnd msgrcv msgctl mq_open mq_unlink mq_timedsend mq_timedreceive mq_notify "
                + "mq_getsetattr",
            "System V semaphores, and message queues."),
        new(Unsupported, "getdents remap_file_pages restart_syscall", "Current C libraries do not use them."),
    ];

    public IEnumerable<string> Calls => Names.Split(' ');

    public bool HasHandlers => Level is Simulated or Partial;
}
