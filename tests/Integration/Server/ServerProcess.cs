using System.Diagnostics;
using SimGraph.Cluster.Consensus;
using SimGraph.Runtime.Network;
using Xunit;

namespace SimGraph.Tests.Server;

/// <summary>
/// A node, or what else the program can be, in a process of its own, as a user starts it. Watches its log for the role it plays.
/// </summary>
internal sealed class ServerProcess : IDisposable
{
    private const string LeadsText = " is Leader in term ";
    private readonly TestProcess _process;
    private readonly object _gate = new();
    private readonly List<string> _output = [];
    private readonly List<(Func<string, bool> Wanted, TaskCompletionSource Said)> _waiting = [];
    private ulong _ledTerm;
    private int _endedStreams;

    public ServerProcess(NodeId node, IReadOnlyDictionary<NodeId, NetworkAddress> members, string dataDirectory, params string[] more)
        : this(
            [
                "--id", $"{node.Value}", "--data", dataDirectory, "--heartbeat-ms", "50", "--election-timeout-ms", "300",
                .. members.SelectMany(static member => new[] { "--member", $"{member.Key.Value}={member.Value}" }), .. more,
            ])
    {
        Node = node;
    }

    /// <param name="arguments">The whole command line.</param>
    public ServerProcess(params string[] arguments)
        : this(new Dictionary<string, string>(), arguments)
    {
    }

    /// <param name="variables">Added to the environment.</param>
    /// <param name="arguments">The whole command line.</param>
    public ServerProcess(IReadOnlyDictionary<string, string> variables, params string[] arguments)
    {
        ProcessStartInfo start = ServerCommandLine.Of(arguments);
        foreach ((string name, string value) in variables)
        {
            start.Environment[name] = value;
        }

        _process = new TestProcess(start);
        _process.OutputDataReceived += (_, line) => Read(line.Data);
        _process.ErrorDataReceived += (_, line) => Read(line.Data);
        _process.BeginOutputReadLine();
        _process.BeginErrorReadLine();
    }

    public NodeId Node { get; }

    /// <summary>Ends when the node says that it listens; fails if the process ends before.</summary>
    public Task Listens => SaysAsync(static line => line.Contains(" listens at ", StringComparison.Ordinal));

    /// <summary>Ends when the node says for the first time that it leads; fails if the process ends before.</summary>
    public Task Leads => SaysAsync(static line => line.Contains(LeadsText, StringComparison.Ordinal));

    /// <summary>The newest term that this node said to lead; 0 for none.</summary>
    public ulong LedTerm
    {
        get
        {
            lock (_gate)
            {
                return _ledTerm;
            }
        }
    }

    public string Output
    {
        get
        {
            lock (_gate)
            {
                return string.Join('\n', _output);
            }
        }
    }

    /// <summary>The operating system's number of it.</summary>
    public int ProcessId => _process.Id;

    /// <summary>Ends when the process has written such a line; fails if it ends before.</summary>
    public async Task SaysAsync(Func<string, bool> wanted)
    {
        var said = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        lock (_gate)
        {
            if (_output.Any(wanted))
            {
                said.SetResult();
            }
            else
            {
                Assert.True(_endedStreams < 2, $"node {Node.Value} ended:\n{Output}");
                _waiting.Add((wanted, said));
            }
        }

        await ExplainCancellationAsync(said.Task.WaitAsync(TestContext.Current.CancellationToken), "does not say what it should");
    }

    /// <summary>kill -9.</summary>
    public void Kill()
    {
        _process.Kill();
        _process.WaitForExit();
    }

    /// <summary>SIGTERM; returns the exit code.</summary>
    public async Task<int> TerminateAsync(CancellationToken cancellationToken)
    {
        await _process.SignalAsync("TERM");
        await ExplainCancellationAsync(_process.WaitForExitAsync(cancellationToken), "does not stop");
        return _process.ExitCode;
    }

    public void Dispose() => _process.Dispose();

    private async Task ExplainCancellationAsync(Task waiting, string problem)
    {
        try
        {
            await waiting;
        }
        catch (OperationCanceledException)
        {
            Assert.Fail($"node {Node.Value} {problem}:\n{Output}");
        }
    }

    private void Read(string? line)
    {
        if (line is null)
        {
            lock (_gate)
            {
                // Output and error end one after the other, and the second may still bring the awaited line.
                if (++_endedStreams == 2)
                {
                    var ended = new InvalidOperationException($"node {Node.Value} ended:\n{Output}");
                    _waiting.ForEach(waiter => waiter.Said.TrySetException(ended));
                }
            }

            return;
        }

        lock (_gate)
        {
            _output.Add(line);
            _waiting.FindAll(waiter => waiter.Wanted(line)).ForEach(static waiter => waiter.Said.TrySetResult());
            int at = line.IndexOf(LeadsText, StringComparison.Ordinal);
            if (at >= 0)
            {
                string term = line[(at + LeadsText.Length)..];
                _ledTerm = ulong.Parse(
                    term[..term.IndexOf(',', StringComparison.Ordinal)], System.Globalization.CultureInfo.InvariantCulture);
            }
        }
    }
}
