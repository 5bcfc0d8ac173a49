using System.Diagnostics;
using System.Globalization;
using SimGraph.Hosting.Patching;
using SimGraph.Hosting.Processes;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;

namespace SimGraph.Hosting.Running;

/// <summary>Runs hosted programs, each run in a process of its own on the private runtime.</summary>
/// <param name="runtime">Made for this version of the simulator.</param>
/// <param name="machines">Commands, in their text form.</param>
internal sealed class RunProcess(PrivateRuntime runtime, IReadOnlyList<string> machines)
{
    // Each hosted process needs one for itself, and the simulator has the first.
    private const int SpareProcessors = 9;

    private readonly string _configuration = RunConfiguration.Write(machines.Select(HostedCommandText.Parse));

    /// <summary>Makes a run.</summary>
    /// <param name="request">Which.</param>
    /// <param name="print">Is given each line that a program prints, at once.</param>
    /// <param name="listen">Is given the events of the run, when it has ended.</param>
    /// <param name="cancellation">Kills it: the result is that of a run that was stopped.</param>
    public async Task<RunResult> RunAsync(
        HostedRequest request, Action<string> print, Action<TraceRecord>? listen, CancellationToken cancellation)
    {
        using var process = new Process { StartInfo = StartInfoOf(request) };
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        ending.CancelAfter(request.Plan.RunLimit);
        process.Start();
        void Kill(object? sender, EventArgs e) => process.Kill();
        AppDomain.CurrentDomain.ProcessExit += Kill;
        process.StandardInput.Close();
        var gate = new Lock();
        RunResult? result = null;
        Task reading = Task.WhenAll(ReadAsync(process.StandardOutput), ReadAsync(process.StandardError));
        try
        {
            await process.WaitForExitAsync(ending.Token);
        }
        catch (OperationCanceledException)
        {
            process.Kill();
            await process.WaitForExitAsync(CancellationToken.None);
            await reading;
            return cancellation.IsCancellationRequested ? ResultOf(request.Seed, null)
                : ResultOf(request.Seed, Stuck(request.Plan.RunLimit));
        }
        finally
        {
            AppDomain.CurrentDomain.ProcessExit -= Kill;
        }

        await reading;
        const string Ended = "the process of the run ended before it could say why";
        return result ?? ResultOf(request.Seed, Violation(ViolationClass.Harness, "hosted.process-ended", Ended));

        async Task ReadAsync(StreamReader reader)
        {
            while (await reader.ReadLineAsync(CancellationToken.None) is { } line)
            {
                lock (gate)
                {
                    if (ReportLines.TryReadEvent(line, out TraceRecord? happened))
                    {
                        listen?.Invoke(happened);
                    }
                    else if (ReportLines.TryReadResult(line, out RunResult? last))
                    {
                        result = last;
                    }
                    else if (!ReportLines.IsReport(line))
                    {
                        print(line);
                    }
                }
            }
        }
    }

    private static Violation Stuck(TimeSpan limit) => Violation(
        ViolationClass.Liveness,
        "hosted.stuck",
        $"the run was killed after {limit.TotalSeconds:0} s of real time: a program computes without end, or waits in native code");

    private static Violation Violation(ViolationClass kind, string name, string message) => new(kind, name, message, 0, TimeSpan.Zero);

    /// <summary>Of a run whose process did not come to its end.</summary>
    private static RunResult ResultOf(ulong seed, Violation? violation) => new()
    {
        Seed = seed,
        Hash = 0,
        Steps = 0,
        EventsFired = 0,
        VirtualTime = TimeSpan.Zero,
        Violation = violation,
        Stopped = violation is null,
        Faults = new Dictionary<string, long>(),
        Probes = new Dictionary<string, ProbeCount>(),
        Counters = new Dictionary<string, long>(),
        Checkpoints = [],
    };

    private ProcessStartInfo StartInfoOf(HostedRequest request)
    {
        var info = new ProcessStartInfo(runtime.Dotnet)
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        foreach (string argument in (string[])
            ["exec", "--runtimeconfig", _configuration, typeof(RunProcess).Assembly.Location, PlanText.Write(request)])
        {
            info.ArgumentList.Add(argument);
        }

        info.Environment["DOTNET_PROCESSOR_COUNT"] = (machines.Count + SpareProcessors).ToString(CultureInfo.InvariantCulture);

        // What the runtime does by itself must not depend on how fast the machine is.
        info.Environment["DOTNET_TieredPGO"] = "0";
        info.Environment["DOTNET_EnableDiagnostics"] = "0";

        // Real configuration files cannot change in a run, and watching them would list every folder below the content root.
        info.Environment["DOTNET_hostBuilder__reloadConfigOnChange"] = "false";
        foreach (string proxy in (string[])["http_proxy", "https_proxy", "all_proxy", "no_proxy"])
        {
            info.Environment.Remove(proxy);
            info.Environment.Remove(proxy.ToUpperInvariant());
        }

        return info;
    }
}
