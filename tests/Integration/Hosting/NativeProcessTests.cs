using System.Diagnostics;
using System.Globalization;
using System.Runtime.InteropServices;
using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Model.Violations;
using SimGraph.Hosting.Native;
using SimGraph.Hosting.Native.Tracing;
using SimGraph.Posix;
using SimGraph.Rules.Exceptions;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>The processes, signals and time of native machines, and the ways in which their runs end.</summary>
public sealed class NativeProcessTests
{
    private readonly PatchingFixture _fixture;

    public NativeProcessTests(PatchingFixture fixture)
    {
        InstalledPrograms.RequireTracing();
        _fixture = fixture;
    }

    [Fact]
    public void A_shell_forks_executes_signals_and_sleeps_in_virtual_time()
    {
        const string Script = """
            date +%F; sleep 3600; date +%H:%M; id -u; nproc; uname -n
            seq 3 | sort -r | tr -d '\n' | xargs echo piped
            (exit 3); echo "exit $?"
            trap 'echo trapped' USR1; kill -USR1 $$
            sleep 100 & kill $!; wait $! 2>/dev/null; echo "terminated $?"
            timeout 5 sleep 100; echo "timeout $?"
            (sleep 1; echo continued) & kill -STOP $!; sleep 10; echo stopped; kill -CONT $!; wait
            yes | head -1
            cd /tmp; printf '#!/bin/sh -e\necho "script $0 $1"' >script; ./script 2>/dev/null; echo "not executable $?"
            chmod +x script; ./script one
            cp /bin/sh shell; ./shell -c 'echo copied'
            exec 3<script; read -r line <&3; echo "$line"
            """;
        (RunResult result, List<string> lines) = RunShell(Script, seed: 1);

        Assert.Null(result.Violation);
        Assert.Equal(
            [
                "2026-01-01", "01:00", "1000", "1", "m", "piped 321", "exit 3", "trapped", "terminated 143", "timeout 124", "stopped",
                "continued", "y", "not executable 126", "script ./script one", "copied", "#!/bin/sh -e", "ended with 0",
            ],
            lines);
        Assert.Equal(result.Hash, RunShell(Script, seed: 1).Result.Hash);
        Assert.NotEqual(result.Hash, RunShell(Script, seed: 2).Result.Hash);
    }

    [Fact]
    public void A_paused_machine_runs_nothing_and_a_crash_kills_its_real_processes()
    {
        var output = new Lines();
        RunResult result = new World(new WorldOptions { HostsPrograms = true }).Run(async (world, harness) =>
        {
            NativeProgram? program = null;
            Machine machine = world.AddMachine("m", new MachineOptions());
            NativeCommand command = Shell("while sleep 2; do date +%S; done & wait");
            machine.Boot((platform, stop) => (program = new(machine, platform, new(world, () => { }), command, output)).RunAsync(stop));
            await harness.Clock.DelayAsync(TimeSpan.FromSeconds(3), CancellationToken.None);
            Assert.Equal(5, await program!.RunAsync(Shell("echo further; exit 5"), output));
            Task<int> further = program.RunAsync(Shell("sleep 1000"), output);
            machine.Pause();
            await harness.Clock.DelayAsync(TimeSpan.FromSeconds(20), CancellationToken.None);
            machine.Resume();
            await harness.Clock.DelayAsync(TimeSpan.FromSeconds(1), CancellationToken.None);

            string[] real = [.. program.Processes.Select(static process => $"/proc/{process.Leader!.Id}")];
            Assert.InRange(real.Count(Directory.Exists), 4, 5);
            machine.Crash();
            Assert.DoesNotContain(real, Directory.Exists);
            Assert.Equal(137, await further);
        });

        Assert.Null(result.Violation);
        Assert.Equal(["02", "further", "23"], output);
    }

    [Fact]
    public void An_unsupported_call_ends_the_run_with_its_name()
    {
        Violation? violation = RunShell($"{InstalledPrograms.Require("ipcmk")} -Q", seed: 1).Result.Violation;
        Assert.Equal((ViolationClass.Harness, "hosted.unsupported-call"), (violation?.Class, violation?.Name));
        Assert.Equal("ipcmk on m makes the system call msgget, which is not simulated", violation!.Message);
    }

    [Fact]
    public void Calls_with_a_fallback_fail_with_the_error_that_selects_it()
    {
        // A future call, io_uring_setup, splice, ioprio_get, FUTEX_UNLOCK_PI, CLONE_PIDFD, PR_SET_SECCOMP and TCP_ULP.
        string script = InstalledPrograms.Require("perl") + """
             -le 'sub try { print syscall(shift, @_) < 0 ? $! + 0 : "ok" }
            try(999); try(425, 0, 0); try(275, -1); try(252, 1, 0); try(202, 0, 7); try(56, 0x1000, 0); try(157, 22, 2, 0);
            try(54, syscall(41, 2, 1, 0), 6, 31, $name = "tls", 4)'
            """;
        Assert.Equal(["38", "38", "22", "ok", "38", "22", "22", "92", "ended with 0"], RunShell(script, seed: 1).Lines);
    }

    // The general registers and flags repeat in each round of these countdowns from rax.
    [Theory]
    [InlineData("48C1E008 50 48812C2400010000 75F6")] // shl rax, 8; push rax; again: sub [rsp], 256; jnz again
    [InlineData("66480F6EC0 660F6CC0 660F76C9 660FD4C1 660F3817C0 75F5")] // xmm0 = rax, rax; xmm1 = -1; again: paddq; ptest; jnz again
    public void A_run_does_not_depend_on_how_long_a_thread_computes_before_it_spins(string countdown)
    {
        Assert.Equal(HashAfter('0'), HashAfter('6'));

        ulong HashAfter(char digit)
        {
            // rax = (the digit in the first argument << 26) + 1; the countdown; getpid; again: pause; jmp again
            string code = $"488B442410 0FB600 83E00F C1E01A FFC0 {countdown} B827000000 0F05 F390 EBFC";
            const long Address = 0x40_0000, HeaderBytes = 120, Length = 256;
            long[] header =
            [
                0x0001_0102_464C_457F, 0, 0x0001_003E_0002, Address + HeaderBytes, 64, 0, 0x0038_0040_0000_0000, 1,
                0x0005_0000_0001, 0, Address, Address, Length, Length, 4096,
            ];
            byte[] program = [.. header.SelectMany(BitConverter.GetBytes), .. code.Split(' ').SelectMany(Convert.FromHexString)];
            string octal = string.Concat(program.Select(static one => $"\\{Convert.ToString(one, 8).PadLeft(3, '0')}"));
            (RunResult result, List<string> lines) =
                RunShell($"cd /tmp; printf '{octal}' >p; chmod +x p; timeout 0.001 ./p {digit}", seed: 1);
            Assert.Equal(["ended with 124"], lines);
            return result.Hash;
        }
    }

    [Theory]
    [InlineData("ptrace", "default seccomp profile", "kernel.yama.ptrace_scope=1")]
    [InlineData("seccomp", "system call seccomp", "seccomp=unconfined")]
    public void A_call_that_a_container_denies_is_reported_with_the_remedy(string call, params string[] expected)
    {
        Violation? violation = Denying([call], static () => RunShell("true", seed: 1).Result.Violation);

        Assert.Equal(NativeProgram.CannotTrace, violation?.Name);
        Assert.EndsWith(Denying([call], TraceeLauncher.FindProblem)!, violation!.Message, StringComparison.Ordinal);
        Assert.All(expected, text => Assert.Contains(text, violation!.Message, StringComparison.Ordinal));
    }

    [Fact]
    public void The_check_of_the_machine_names_the_ordinary_calls_that_a_container_denies()
    {
        Assert.Null(Denying(["chroot", "personality"], TraceeLauncher.FindProblem));
        Assert.Contains("here: statx, faccessat2.", Denying(["statx", "faccessat2"], TraceeLauncher.FindProblem), StringComparison.Ordinal);
    }

    [Fact]
    public void A_program_that_requires_the_addresses_of_Linux_is_no_finding()
    {
        Violation? violation = RunShell("perl -e 'syscall 9, 0x400000000000, 0x150000000000, 0, 0x4032, -1, 0'", seed: 1).Result.Violation;

        Assert.Equal(ViolationClass.Harness, violation?.Class);
        Assert.Contains("at the addresses of its libraries", violation!.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_run_and_its_addresses_do_not_depend_on_the_calls_that_a_container_denies()
    {
        // The last block grows into the one before it, so mremap must move it.
        const string Script = """
            perl -e 'printf "%x\n", 0 + \$x; $a = "a" x 1e6; $b = "b" x 1e6; $b .= $a for 1..9; printf "%x\n", unpack "Q", pack "p", $b;
                syscall 239, 0, 0, 0, 0, 0; print $! + 0, " ", $b =~ tr/b//, "\n"'
            grep stack /proc/self/maps
            """;
        string[] denied = ["personality", "get_mempolicy", "process_vm_readv", "process_vm_writev"];

        (RunResult free, List<string> lines) = RunShell(Script, seed: 1);

        Assert.Matches(@"^55100\w{7} 53fff\w{7} 38 1000000 552fff800000-553000000000 .* ended with 0$", string.Join(' ', lines));
        Assert.Equal(free.Hash, Denying(denied, static () => RunShell(Script, seed: 1).Result.Hash));
    }

    [Fact]
    public void A_loop_without_system_calls_is_reported_by_its_CPU_time()
    {
        RunResult result = Run(TimeSpan.FromSeconds(1), "m=/bin/sh -c 'sleep 7; while :; do :; done'");
        Assert.Equal((UnfinishedRun.Stuck, 7), (result.Violation?.Name, (int)result.VirtualTime.TotalSeconds));
        Assert.Contains("(process 100) on m has computed for 1 s of CPU time", result.Violation!.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_workload_that_is_blocked_while_other_machines_are_busy_hangs()
    {
        RunResult result = Run(RealTime.NoTimeout, "busy=/bin/sh -c 'while sleep 600; do :; done'", "m=/bin/sh -c 'kill -STOP $$ | cat'");
        Assert.Equal(HostedChecks.Hang, result.Violation?.Name);
        Assert.Matches(@"On m, \w+ \(process 100\) waits for .* in \w+ since 1.00", result.Violation!.Message);
    }

    [Fact]
    public async Task No_traced_process_survives_when_the_simulator_is_killed()
    {
        const int OpenProcess = 434, Poll = 7, Readable = 1;
        using var folder = new TemporaryFolder();
        CancellationToken cancellation = TestContext.Current.CancellationToken;
        string cache = Path.GetDirectoryName(Path.GetDirectoryName(_fixture.Runtime.Dotnet))!;
        Directory.CreateSymbolicLink(Path.Join(folder.Path, "simgraph"), cache);
        string script = $"(sleep 1; : {folder.Path}) & echo started; while :; do i=$((i + 1)); done";
        ProcessStartInfo start =
            TestProcess.Dotnet("simgraph.dll", "host", "--seed", "1", "--run-limit", "1h", "--machine", $"m=/bin/sh -c '{script}'");
        start.Environment["XDG_CACHE_HOME"] = folder.Path;
        using var simulator = new TestProcess(start);
        while (await simulator.StandardOutput.ReadLineAsync(cancellation) is { } line
            && !line.EndsWith("| started", StringComparison.Ordinal))
        {
        }

        long[] traced = [.. ProcessesWith($"/bin/sh\0-c\0{script}\0").Select(static id => RealKernel.Call(OpenProcess, id))];
        simulator.Kill();

        // The descriptor of a process becomes readable when the process has ended.
        Assert.Equal(2, traced.Length);
        long[] request = GC.AllocateArray<long>(1, pinned: true);
        foreach (long descriptor in traced)
        {
            request[0] = descriptor | ((long)Readable << 32);
            while (RealKernel.Call(Poll, Marshal.UnsafeAddrOfPinnedArrayElement(request, 0), 1, 1000) != 1)
            {
                cancellation.ThrowIfCancellationRequested();
            }

            Assert.Equal(0, RealKernel.Call(RealKernel.Close, descriptor));
        }
    }

    [Fact]
    public void The_identification_of_the_processor_hides_its_random_numbers_and_its_core()
    {
        Assert.Equal(0, TrappedInstructions.Identify(1, 0).Ecx & (1 << 30));
        Assert.Equal(0, TrappedInstructions.Identify(1, 0).Ebx >>> 24);
        Assert.Equal(0, TrappedInstructions.Identify(7, 0).Ebx & (1 << 18));
    }

    private static NativeCommand Shell(string script) => new("/bin/sh", ["-c", script], ["PATH=/usr/bin:/bin", "TZ=UTC"], "/");

    private static (RunResult Result, List<string> Lines) RunShell(string script, ulong seed) => RunCommand(Shell(script), seed);

    // A native program needs no private runtime.
    internal static (RunResult Result, List<string> Lines) RunCommand(NativeCommand command, ulong seed)
    {
        var output = new Lines();
        NativeProgram? program = null;
        RunResult result = new World(new WorldOptions { Seed = seed, HostsPrograms = true }).Run(async (world, _) =>
        {
            var ended = new TaskCompletionSource<int>();
            Machine machine = world.AddMachine("m", new MachineOptions());
            machine.Boot(async (platform, stop) =>
            {
                program = new NativeProgram(machine, platform, new SharedKernel(world, static () => { }), command, output);
                ended.SetResult(await program.RunAsync(stop));
                await new TaskCompletionSource().Task;
            });
            output.Add($"ended with {await ended.Task}");
        });
        program!.Release();
        return (result, output);
    }

    // A filter stays with its thread, and with the tracer and the processes that this thread starts.
    private static T? Denying<T>(string[] calls, Func<T> work)
    {
        T? result = default;
        var thread = new Thread(() => result = Array.TrueForAll(calls, Deny) ? work() : default);
        thread.Start();
        thread.Join();
        return result;
    }

    // Makes one call fail with EPERM on this thread, as the seccomp profile of a container does.
    private static bool Deny(string call)
    {
        const int Control = 157, NoNewPrivileges = 38, SetSeccomp = 22, Filter = 2;
        long[] words = GC.AllocateArray<long>(6, pinned: true);
        long address = Marshal.UnsafeAddrOfPinnedArrayElement(words, 0);
        long[] program =
            [4, address + 16, 0x20, ((long)CallNames.NumberOf(call) << 32) | 0x0100_0015, 0x0005_0001_0000_0006, 0x7FFF_0000_0000_0006];
        program.CopyTo(words, 0);
        bool isDenied = RealKernel.Call(Control, NoNewPrivileges, 1) == 0 && RealKernel.Call(Control, SetSeccomp, Filter, address) == 0;
        GC.KeepAlive(words);
        return isDenied;
    }

    private static IEnumerable<int> ProcessesWith(string commandLine)
    {
        foreach (string folder in Directory.GetDirectories("/proc").Where(static folder => char.IsAsciiDigit(folder[^1])))
        {
            string? found = null;
            try
            {
                found = File.ReadAllText(Path.Join(folder, "cmdline"));
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException)
            {
                // The process has ended, or belongs to another user.
            }

            if (found == commandLine)
            {
                yield return int.Parse(Path.GetFileName(folder), CultureInfo.InvariantCulture);
            }
        }
    }

    private RunResult Run(TimeSpan limit, params string[] machines)
    {
        var plan = new HostedPlan { Machines = machines, RunTimeout = limit, ChecksServices = true };
        return new HostedScenario(plan) { Runtime = _fixture.Runtime }.Run(new ScenarioRequest { Seed = 1 }, plan).Result;
    }

    private sealed class Lines : List<string>, IProgramOutput
    {
        public void Write(TimeSpan time, string machine, bool isError, string text) => AddRange(text.Split('\n'));
    }
}
