using System.Diagnostics;
using System.Text.Json;
using SimGraph.Soak.Processes;
using SimGraph.Soak.Startup;

namespace SimGraph.Soak.Nightly.Workers;

/// <summary>A running <c>soak-worker</c>. It serves many turns, because compiling the scenarios takes seconds.</summary>
internal sealed class WorkerProcess : IAsyncDisposable
{
    private const int ErrorLinesMax = 12;

    private static readonly TimeSpan ExitTimeout = TimeSpan.FromSeconds(5);

    private readonly Process _process;
    private readonly List<string> _errors = [];
    private bool _isIdle;

    /// <param name="options">Those of the session.</param>
    /// <param name="settings">Variables for its runtime.</param>
    public WorkerProcess(SoakOptions options, IEnumerable<KeyValuePair<string, string?>> settings)
    {
        string[] assembly = options.Assembly is { } path ? ["--assembly", path] : [];
        var command = new ChildCommand(
            ChildCommand.Dotnet,
            ["exec", .. InterceptedRestart.HostOptionsOf(options.Assembly), ChildTool.EntryAssembly, ChildTool.Worker, .. assembly],
            Environment.CurrentDirectory, Timeout.InfiniteTimeSpan)
        {
            Environment = options.Limits.Concat(settings).ToDictionary(),
        };
        _process = new Process { StartInfo = ChildProcess.StartInfoOf(command) };
        _process.ErrorDataReceived += (_, line) =>
        {
            lock (_errors)
            {
                if (line.Data is { Length: > 0 } && _errors.Count < ErrorLinesMax)
                {
                    _errors.Add(line.Data);
                }
            }
        };
        _process.Start();
        _process.BeginErrorReadLine();
    }

    /// <exception cref="WorkerEndedException">The process ended without an answer.</exception>
    public async Task<WorkerReply> CallAsync(WorkerRequest request, CancellationToken cancellation)
    {
        ulong? seed = null;
        _isIdle = false;
        lock (_errors)
        {
            _errors.Clear();
        }

        try
        {
            await _process.StandardInput.WriteLineAsync(JsonSerializer.Serialize(request, WorkerProtocol.Default.WorkerRequest));
            while (await _process.StandardOutput.ReadLineAsync(cancellation) is { } line)
            {
                if (line.StartsWith(WorkerProtocol.ReplyPrefix, StringComparison.Ordinal))
                {
                    WorkerReply reply = JsonSerializer.Deserialize(
                        line.AsSpan(WorkerProtocol.ReplyPrefix.Length), WorkerProtocol.Default.WorkerReply)!;
                    if (reply.Seed is null)
                    {
                        _isIdle = true;
                        return reply;
                    }

                    seed = reply.Seed;
                }
            }
        }
        catch (Exception exception) when (exception is IOException or JsonException)
        {
            // It ended before the request, or in the middle of a reply.
            await ChildProcess.KillAsync(_process);
        }

        await _process.WaitForExitAsync(cancellation);
        throw new WorkerEndedException(_process.ExitCode, seed, string.Join('\n', _errors));
    }

    public async ValueTask DisposeAsync()
    {
        // A worker that exits by itself ends its warm processes and removes its temporary files.
        if (_isIdle)
        {
            using var limit = new CancellationTokenSource(ExitTimeout);
            await _process.StandardInput.BaseStream.DisposeAsync();
            await _process.WaitForExitAsync(limit.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        await ChildProcess.KillAsync(_process);
        _process.Dispose();
    }
}
