// Runs a node as a user would: the server executable in its own process, restarted on the same folder after each crash. Like an operator,
// the test learns the node's state only from its log.

using System.Diagnostics;
using System.Globalization;

namespace SimGraph.RealCluster.Processes;

/// <summary>A node of the cluster, across all its restarts. Thread-safe.</summary>
internal sealed class ServerNode : IDisposable
{
    private const string LeadsText = " is Leader in term ";
    private const string ListensText = " listens at ";
    private const int LinesKept = 200;
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(20);
    private readonly object _gate = new();
    private string[] _arguments;
    private readonly StreamWriter _log;
    private readonly Queue<string> _lastLines = new();
    private Process? _process;
    private ulong _ledTerm;
    private bool _isDisposed;

    public ServerNode(int number, IEnumerable<string> arguments, string logFile)
    {
        Number = number;
        _arguments = [.. arguments];
        _log = new StreamWriter(logFile) { AutoFlush = true };
    }

    /// <summary>The node's number, starting at 1.</summary>
    public int Number { get; }

    /// <summary>The server's arguments. A change takes effect at the next start.</summary>
    public IReadOnlyList<string> Arguments
    {
        get => _arguments;
        set => _arguments = [.. value];
    }

    public int ProcessId => _process!.Id;

    /// <summary>True while the process exists, even if it is paused.</summary>
    public bool IsUp => _process is { HasExited: false };

    /// <summary>The latest term in which the node reported leadership; 0 if it never did.</summary>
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

    public string LastLines
    {
        get
        {
            lock (_gate)
            {
                return string.Join('\n', _lastLines);
            }
        }
    }

    /// <summary>Starts the process and waits until it listens.</summary>
    public async Task StartAsync()
    {
        ProcessStartInfo start = ServerProgram.Describe(_arguments);
        var listens = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        lock (_gate)
        {
            ObjectDisposedException.ThrowIf(_isDisposed, this);
            _process?.Dispose();
            _process = Process.Start(start) ?? throw new InvalidOperationException($"node {Number} does not start");
            _process.OutputDataReceived += (_, line) => Read(line.Data, listens);
            _process.ErrorDataReceived += (_, line) => Read(line.Data, listens);
            _process.BeginOutputReadLine();
            _process.BeginErrorReadLine();
        }

        await listens.Task;
    }

    public async Task WaitForOutputAsync(string text, TimeSpan timeout, CancellationToken cancellationToken)
    {
        long since = Stopwatch.GetTimestamp();
        while (!LastLines.Contains(text, StringComparison.Ordinal))
        {
            if (Stopwatch.GetElapsedTime(since) > timeout)
            {
                throw new ClusterFailureException($"node {Number} did not print '{text}' within {timeout}:\n{LastLines}");
            }

            await Task.Delay(PollInterval, cancellationToken);
        }
    }

    /// <summary>Sends SIGKILL and waits until the process has exited.</summary>
    public async Task KillAsync()
    {
        _process!.Kill();
        await _process.WaitForExitAsync();
    }

    public void Pause() => Signal.Stop(_process!.Id);

    /// <summary>Does nothing if the process was killed while paused.</summary>
    public void Resume()
    {
        if (IsUp)
        {
            Signal.Continue(_process!.Id);
        }
    }

    /// <summary>Sends SIGTERM. Returns the exit code, or null if the process did not exit in time.</summary>
    public Task<int?> TerminateAsync(TimeSpan timeout)
    {
        Signal.Terminate(_process!.Id);
        return EndAsync(timeout);
    }

    /// <summary>
    /// Waits until the process exits. Returns the exit code, or null if it does not exit in time or within a second after <paramref
    /// name="other"/> completes.
    /// </summary>
    public async Task<int?> EndAsync(TimeSpan timeout, Task? other = null)
    {
        try
        {
            using var late = new CancellationTokenSource(timeout);
            Task ended = _process!.WaitForExitAsync(late.Token);
            if (other is not null && await Task.WhenAny(ended, other) == other)
            {
                late.CancelAfter(TimeSpan.FromSeconds(1));
            }

            await ended;
            return _process.ExitCode;
        }
        catch (OperationCanceledException)
        {
            return null;
        }
    }

    public void Dispose()
    {
        lock (_gate)
        {
            _isDisposed = true;
        }

        if (IsUp)
        {
            _process!.Kill();
            _process.WaitForExit();
        }

        _process?.Dispose();
        lock (_gate)
        {
            _log.Dispose();
        }
    }

    private void Read(string? line, TaskCompletionSource listens)
    {
        if (line is null)
        {
            listens.TrySetException(new ClusterFailureException($"node {Number} ended before it listened:\n{LastLines}"));
            return;
        }

        lock (_gate)
        {
            if (_isDisposed)
            {
                return;
            }

            _log.WriteLine(line);
            _lastLines.Enqueue(line);
            if (_lastLines.Count > LinesKept)
            {
                _lastLines.Dequeue();
            }

            int at = line.IndexOf(LeadsText, StringComparison.Ordinal);
            if (at >= 0)
            {
                string term = line[(at + LeadsText.Length)..];
                _ledTerm = ulong.Parse(term[..term.IndexOf(',', StringComparison.Ordinal)], CultureInfo.InvariantCulture);
            }
        }

        if (line.Contains(ListensText, StringComparison.Ordinal))
        {
            listens.TrySetResult();
        }
    }
}
