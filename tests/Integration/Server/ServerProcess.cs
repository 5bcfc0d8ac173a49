using System.Diagnostics;
using SimGraph.Cluster.Consensus;
using SimGraph.Runtime.Network;
using Xunit;

namespace SimGraph.Tests.Server;

/// <summary>Runs a node or another server command in a child process, and watches its log.</summary>
internal sealed class ServerProcess : IDisposable
{
    private const string LeadsText = " is Leader in term ";
    private readonly TestProcess _process;
    private readonly object _gate = new();
    private readonly List<string> _output = [];
    private readonly List<(Func<string, bool> Wanted, TaskCompletionSource Seen)> _waiting = [];
    private ulong _ledTerm;
    private int _endedStreams;

    /// <summary>A node that is the only member finds its cluster already founded.</summary>
    public ServerProcess(NodeId node, IReadOnlyDictionary<NodeId, NetworkAddress> members, string dataDirectory, params string[] more)
        : this(
            [
                "--id", $"{node.Value}", "--data", members.Count == 1 ? Founded(dataDirectory, members[node], more) : dataDirectory,
                "--heartbeat-ms", "50", "--election-timeout-ms", "300",
                .. members.SelectMany(static member => new[] { "--member", $"{member.Key.Value}={member.Value}" }), .. more,
            ])
    {
        Node = node;
    }

    public ServerProcess(params string[] arguments)
        : this(new Dictionary<string, string>(), arguments)
    {
    }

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

    /// <summary>Completes when the node logs that it is listening; fails if the process exits first.</summary>
    public Task Listens => LogsAsync(static line => line.Contains(" listens at ", StringComparison.Ordinal));

    /// <summary>Completes when the node first logs that it is the leader; fails if the process exits first.</summary>
    public Task Leads => LogsAsync(static line => line.Contains(LeadsText, StringComparison.Ordinal));

    /// <summary>The latest term in which this node logged that it was the leader; 0 if there is none.</summary>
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

    public int ProcessId => _process.Id;

    /// <summary>Completes when the process has written a matching line; fails if the process exits first.</summary>
    public async Task LogsAsync(Func<string, bool> wanted)
    {
        var seen = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        lock (_gate)
        {
            if (_output.Any(wanted))
            {
                seen.SetResult();
            }
            else
            {
                Assert.True(_endedStreams < 2, $"node {Node.Value} ended:\n{Output}");
                _waiting.Add((wanted, seen));
            }
        }

        await ExplainCancellationAsync(seen.Task.WaitAsync(TestContext.Current.CancellationToken), "never logs the expected line");
    }

    /// <summary>Sends SIGKILL and waits for the exit.</summary>
    public void Kill()
    {
        _process.Kill();
        _process.WaitForExit();
    }

    /// <summary>Sends SIGTERM and returns the exit code.</summary>
    public async Task<int> TerminateAsync(CancellationToken cancellationToken)
    {
        await _process.SignalAsync("TERM");
        await ExplainCancellationAsync(_process.WaitForExitAsync(cancellationToken), "does not stop");
        return _process.ExitCode;
    }

    public void Dispose() => _process.Dispose();

    private static string Founded(string folder, NetworkAddress member, string[] options) =>
        FoundedFolder.At(folder, member, options.SkipWhile(static word => word != "--cluster").ElementAtOrDefault(1) ?? "simgraph");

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
                // Stdout and stderr close separately, and the one that is still open may yet deliver the awaited line.
                if (++_endedStreams == 2)
                {
                    var ended = new InvalidOperationException($"node {Node.Value} ended:\n{Output}");
                    _waiting.ForEach(waiter => waiter.Seen.TrySetException(ended));
                }
            }

            return;
        }

        lock (_gate)
        {
            _output.Add(line);
            _waiting.FindAll(waiter => waiter.Wanted(line)).ForEach(static waiter => waiter.Seen.TrySetResult());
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
