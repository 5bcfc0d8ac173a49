// C# cannot run between fork and exec. So the launcher starts a shell, attaches to it, and makes the preparing calls in its name. Until
// then the shell waits for a pipe that only the simulator holds open, so it also ends if the simulator is killed at that moment.

using System.Runtime.InteropServices;
using SimGraph.Posix;

namespace SimGraph.Hosting.Native.Tracing;

/// <summary>Creates the real process for a native program.</summary>
internal static unsafe partial class TraceeLauncher
{
    public const long StackBytes = 8 << 20;

    private const string Docker = "In a container, use the default seccomp profile of Docker, or `--security-opt seccomp=unconfined`.";

    /// <summary>Returns why this machine cannot run native programs, with the remedy; null if it can.</summary>
    public static string? FindProblem()
    {
        if (RuntimeInformation.ProcessArchitecture != Architecture.X64)
        {
            return "servers and other native programs need Linux on x64. On this processor, only .NET programs and SQLite run.";
        }

        try
        {
            using var tracer = new Tracer(scheduler: null, hasOwnThread: false);
            Tracee tracee = Start(tracer);
            string[] refused = [.. FindRefusedCalls(tracee)];
            tracee.KillProcess();
            tracee.Reap();
            return refused is [] ? null
                : $"native programs need system calls that are refused here: {string.Join(", ", refused)}. {Docker}";
        }
        catch (TracingException exception)
        {
            return exception.Message;
        }
    }

    /// <summary>Returns a traced process that is ready for <c>execve</c>. Runs on the tracer's thread.</summary>
    /// <exception cref="TracingException">The system does not permit it. The message says what to change.</exception>
    public static Tracee Start(Tracer tracer)
    {
        const int ClosesOnExec = 0x80000;
        int* pipe = stackalloc int[2];
        RealKernel.Require(RealKernel.Call(RealKernel.Pipe, (long)pipe, ClosesOnExec), "pipe2");
        Tracee? tracee = null;
        try
        {
            int id = SpawnShell(pipe[0], tracer.Pages.Descriptor);
            tracee = new Tracee(tracer, id, id);
            if (tracee.Attach() is < 0 and var error)
            {
                throw new TracingException(
                    $"native programs need ptrace, which is not permitted here ({Marshal.GetPInvokeErrorMessage((int)-error)}). {Docker} "
                    + "With Yama, set `sysctl kernel.yama.ptrace_scope=1`. Do not run the simulator under `strace -f`.");
            }

            Prepare(tracee, tracer.Pages);
            return tracee;
        }
        catch (TracingException)
        {
            tracee?.KillProcess();
            tracee?.Reap();
            throw;
        }
        finally
        {
            _ = RealKernel.Call(RealKernel.Close, pipe[0]);
            _ = RealKernel.Call(RealKernel.Close, pipe[1]);
        }
    }

    // The simulator never sees a call that a container refuses. Programs expect ENOSYS from older kernels, and chroot, which
    // containers without capabilities refuse, fails for most callers in the simulator too.
    private static IEnumerable<string> FindRefusedCalls(Tracee tracee) =>
        from row in CallSupport.Rows
        where row.HasHandlers
        from call in row.Calls
        where call != "chroot" && tracee.FindRefusal(CallNames.NumberOf(call)) is not (0 or ErrorNumber.NotImplemented)
        select call;

    private static void Prepare(Tracee tracee, SharedPages pages)
    {
        const int Stack = 3, Core = 4, NoNewPrivileges = 38, SetTimeStampCounter = 26, Faults = 2;
        const int SetFilter = 1, AllowsSpeculation = 4, SetMemory = 35, AskForSize = 15;
        tracee.MapSharedPages(descriptor: 1);
        Require("dup2", 1, SharedPages.TracedDescriptor);
        pages.ClearStaged();

        // The low numbers are taken, so that real files leave them to the simulated descriptors that shells place there.
        Require("close_range", 1, int.MaxValue);
        long placeholder = pages.Stage("/dev/null");
        for (int descriptor = 1; descriptor < NativeProcess.FirstRealDescriptor; descriptor++)
        {
            Require("open", placeholder);
        }

        Require("chdir", pages.Stage("/"));
        Require("prctl", SetMemory, AskForSize, pages.StageWords(0), 0, 0);
        Require("setrlimit", Stack, pages.StageWords(StackBytes, StackBytes));
        Require("setrlimit", Core, pages.StageWords(0, 0));
        Require("prctl", NoNewPrivileges, 1);
        Require("prctl", SetTimeStampCounter, Faults);
        long[] filter = SeccompFilter.Create();
        Require("seccomp", SetFilter, AllowsSpeculation, pages.StageWords(filter.Length, pages.StageWords(filter)));

        void Require(string call, params ReadOnlySpan<long> arguments)
        {
            if (tracee.Call(CallNames.NumberOf(call), arguments) is < 0 and var error)
            {
                throw new TracingException(
                    $"native programs need the system call {call}, which fails here ({Marshal.GetPInvokeErrorMessage((int)-error)}). "
                    + $"They need Linux 5.9 or later with CONFIG_CHECKPOINT_RESTORE, and a stack of 8 MiB. {Docker}");
            }
        }
    }

    private static int SpawnShell(int input, int sharedPages)
    {
        const short DefaultSignals = 4, EmptyMask = 8, NewSession = 0x80;
        const int StructureBytes = 512, SignalSetBytes = 128;
        byte* attributes = stackalloc byte[StructureBytes];
        byte* actions = stackalloc byte[StructureBytes];
        byte* signals = stackalloc byte[SignalSetBytes];
        new Span<byte>(signals, SignalSetBytes).Fill(byte.MaxValue);
        _ = InitializeAttributes(attributes);
        _ = SetDefaultSignals(attributes, signals);
        _ = SetFlags(attributes, DefaultSignals | EmptyMask | NewSession);
        _ = InitializeActions(actions);
        _ = AddDuplicate(actions, input, 0);
        _ = AddDuplicate(actions, sharedPages, 1);
        fixed (byte* shell = "/bin/sh"u8)
        {
            byte** words = stackalloc byte*[] { shell, null };
            int error = Spawn(out int id, shell, actions, attributes, words, words + 1);
            _ = DestroyActions(actions);
            RealKernel.Require(-error, "starting /bin/sh");
            return id;
        }
    }

    [LibraryImport("libc", EntryPoint = "posix_spawn")]
    private static partial int Spawn(out int id, byte* path, void* actions, void* attributes, byte** arguments, byte** variables);

    [LibraryImport("libc", EntryPoint = "posix_spawnattr_init")]
    private static partial int InitializeAttributes(void* attributes);

    [LibraryImport("libc", EntryPoint = "posix_spawnattr_setsigdefault")]
    private static partial int SetDefaultSignals(void* attributes, void* signals);

    [LibraryImport("libc", EntryPoint = "posix_spawnattr_setflags")]
    private static partial int SetFlags(void* attributes, short flags);

    [LibraryImport("libc", EntryPoint = "posix_spawn_file_actions_init")]
    private static partial int InitializeActions(void* actions);

    [LibraryImport("libc", EntryPoint = "posix_spawn_file_actions_adddup2")]
    private static partial int AddDuplicate(void* actions, int descriptor, int copy);

    [LibraryImport("libc", EntryPoint = "posix_spawn_file_actions_destroy")]
    private static partial int DestroyActions(void* actions);
}
