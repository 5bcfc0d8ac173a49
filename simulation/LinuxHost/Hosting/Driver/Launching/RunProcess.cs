using System.Diagnostics;
using System.Globalization;
using SimGraph.Hosting.Model.Channel;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Model.Violations;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Hosting.Driver.Launching;

/// <summary>A child process that executes runs, one at a time. The child's end of the pipes is <c>ParentChannel</c>.</summary>
internal sealed class RunProcess : IDisposable
{
    private const int ErrorLinesMax = 40;
    private const int EndedByInterrupt = 128 + 2;
    private const int EndedByTerminate = 128 + 15;

    private static readonly TimeSpan SignalDelayMax = TimeSpan.FromSeconds(3);

    private readonly Process _process;
    private readonly RewriterProcess _rewriter;
    private readonly List<string> _errors = [];

    public RunProcess(ProcessStartInfo start, RewriterProcess rewriter)
    {
        _rewriter = rewriter;
        _process = Process.Start(start)!;
        AppDomain.CurrentDomain.ProcessExit += Kill;
        _process.ErrorDataReceived += (_, line) =>
        {
            if (line.Data is not null && _errors.Count < ErrorLinesMax)
            {
                _errors.Add(line.Data);
            }
        };
        _process.BeginErrorReadLine();
    }

    /// <summary>They are hidden in everything that the process sends, with those of the files that a run reads.</summary>
    public SecretValues Secrets { get; init; } = SecretValues.None;

    public bool AcceptsMore { get; private set; }

    /// <summary>Executes a run.</summary>
    /// <param name="request">The run to execute.</param>
    /// <param name="caller">
    /// Receives events and supplies choices, if the request enables them. Cancelling its token kills the process.
    /// </param>
    /// <param name="print">Receives each line of program output.</param>
    /// <param name="prepare">Prepares the containers that the workload starts.</param>
    public RunResult Run(
        HostedRequest request, ScenarioRequest caller, Action<string> print, Func<ContainerRequest, PreparedContainer>? prepare = null)
    {
        AcceptsMore = false;

        // The result of the workload; until that arrives, its latest progress.
        object? workload = null;
        Violation? stuck = null;
        SecretValues secrets = Secrets;
        using CancellationTokenRegistration kill = caller.Abort.Register(_process.Kill);
        Send(RecordCodec.Encode(request));
        while (_process.StandardOutput.ReadLine() is { } line)
        {
            switch (line)
            {
                case [ChannelMarks.Mark, ChannelMarks.Result or ChannelMarks.LastResult, .. var content, ChannelMarks.Mark]:
                    AcceptsMore = line[1] == ChannelMarks.Result && (kill.Unregister() || !caller.Abort.CanBeCanceled);
                    return secrets.Hide(RecordCodec.Decode<RunResult>(content)) with { Workload = workload };
                case [ChannelMarks.Mark, ChannelMarks.Event, .. var content, ChannelMarks.Mark]:
                    caller.TraceListener!(secrets.Hide(RecordCodec.Decode<TraceRecord>(content)));
                    break;
                case [ChannelMarks.Mark, ChannelMarks.Choice, .. var content, ChannelMarks.Mark]:
                    Answer(content.Split(' ', 4), caller.Choices!);
                    break;
                case [ChannelMarks.Mark, ChannelMarks.Container, .. var content, ChannelMarks.Mark]:
                    // Like loading, this is no sign of a slow test.
                    caller.LoadListener?.Invoke(true);
                    Send(RecordCodec.Encode(prepare!(RecordCodec.Decode<ContainerRequest>(content))));
                    caller.LoadListener?.Invoke(false);
                    break;
                case [ChannelMarks.Mark, ChannelMarks.Rewrite, .. var job, ChannelMarks.Mark]:
                    _rewriter.Execute(job, caller.Abort);
                    Send(string.Empty);
                    break;
                case [ChannelMarks.Mark, ChannelMarks.Stuck, .. var content, ChannelMarks.Mark]:
                    stuck = RecordCodec.Decode<Violation>(content);
                    break;
                case [ChannelMarks.Mark, ChannelMarks.Workload, .. var content, ChannelMarks.Mark]:
                    workload = RecordCodec.Decode<WorkloadMessage>(content).Result.Hide(secrets);
                    break;
                case [ChannelMarks.Mark, ChannelMarks.Progress, .. var content, ChannelMarks.Mark]:
                    workload = content;
                    break;
                case [ChannelMarks.Mark, ChannelMarks.Loading or ChannelMarks.Loaded, ChannelMarks.Mark]:
                    caller.LoadListener?.Invoke(line[1] == ChannelMarks.Loading);
                    break;
                case [ChannelMarks.Mark, ChannelMarks.UsesSettings, .. var path, ChannelMarks.Mark]:
                    secrets = secrets.WithFiles(path);
                    break;
                case not [ChannelMarks.Mark, ..]:
                    print(secrets.Hide(line));
                    break;
            }
        }

        return secrets.Hide(ResultOfExit(request.Seed, stuck, caller.Abort)) with { Workload = workload };
    }

    public void Dispose()
    {
        AppDomain.CurrentDomain.ProcessExit -= Kill;
        _process.Kill();
        _process.WaitForExit();
        _process.StandardInput.BaseStream.Dispose();
        _process.StandardOutput.Dispose();
        _process.Dispose();
        _rewriter.Dispose();
    }

    private RunResult ResultOfExit(ulong seed, Violation? stuck, CancellationToken abort)
    {
        // Also waits for the end of standard error, where the runtime reports a crash.
        _process.WaitForExit();
        if (_process.ExitCode is EndedByInterrupt or EndedByTerminate)
        {
            // A signal to the process group can end the child before this process has handled its own copy.
            abort.WaitHandle.WaitOne(SignalDelayMax);
        }

        string ended = string.Join('\n', _errors.Prepend("the process of the run ended without reporting a result"));
        Violation failure = stuck ?? new Violation(ViolationClass.Harness, UnfinishedRun.EndedWithoutResult, ended, 0, TimeSpan.Zero);
        return ResultOf(seed, abort.IsCancellationRequested ? null : failure);
    }

    private void Kill(object? sender, EventArgs e)
    {
        _process.Kill();
        _rewriter.Kill();
    }

    private void Answer(string[] fields, IChoiceSource choices)
    {
        CultureInfo culture = CultureInfo.InvariantCulture;
        var site = new ChoiceSite(fields[3], index: 0);
        Send(choices.Next(site, int.Parse(fields[0], culture), ulong.Parse(fields[1], culture), uint.Parse(fields[2], culture))
            .ToString(culture));
    }

    private void Send(string line)
    {
        try
        {
            _process.StandardInput.WriteLine(line);
        }
        catch (IOException)
        {
            // The process has ended, which the next read reports.
        }
    }

    /// <summary>Creates the result for a run whose process died before reporting one.</summary>
    private static RunResult ResultOf(ulong seed, Violation? violation) => new()
    {
        Seed = seed,
        Hash = 0,
        Steps = violation?.Step ?? 0,
        EventsFired = 0,
        VirtualTime = violation?.At ?? TimeSpan.Zero,
        Violation = violation,
        Stopped = violation is null,
        Faults = new Dictionary<string, long>(),
        Probes = new Dictionary<string, ProbeCount>(),
        Counters = new Dictionary<string, long>(),
        Checkpoints = [],
    };
}
