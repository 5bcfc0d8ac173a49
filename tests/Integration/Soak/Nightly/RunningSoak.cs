using System.Diagnostics;
using System.Threading.Channels;
using SimGraph.Soak.Processes;
using Xunit;

namespace SimGraph.Tests.Soak.Nightly;

/// <summary>A session in another process, whose lines a test can wait for.</summary>
internal sealed class RunningSoak : IAsyncDisposable
{
    private readonly Process _process;
    private readonly Channel<string> _unread = Channel.CreateUnbounded<string>();
    private int _openStreams = 2;

    public RunningSoak(ChildCommand command)
    {
        _process = new Process { StartInfo = ChildProcess.StartInfoOf(command) };
        _process.OutputDataReceived += OnLine;
        _process.ErrorDataReceived += OnLine;
        _process.Start();
        _process.BeginOutputReadLine();
        _process.BeginErrorReadLine();
    }

    /// <summary>The lines of both streams that have been awaited.</summary>
    public List<string> Lines { get; } = [];

    /// <summary>Waits for the next line with this text.</summary>
    public async Task ExpectAsync(string text)
    {
        await foreach (string line in _unread.Reader.ReadAllAsync(TestContext.Current.CancellationToken))
        {
            Lines.Add(line);
            if (line.Contains(text, StringComparison.Ordinal))
            {
                return;
            }
        }

        Assert.Fail($"it has ended without '{text}':\n{string.Join('\n', Lines)}");
    }

    /// <summary>Waits for a step that needs all these sessions. If one ends before, the test fails with its output.</summary>
    public static async Task DuringAsync(Task step, params RunningSoak[] sessions)
    {
        CancellationToken cancellation = TestContext.Current.CancellationToken;
        await Task.WhenAny(sessions.Select(one => one._process.WaitForExitAsync(cancellation)).Append(step));
        if (Array.Find(sessions, static one => one._process.HasExited) is { } ended)
        {
            Assert.Fail($"it has ended too early:\n{await ended.EndAsync(ended._process.ExitCode)}");
        }

        await step.WaitAsync(cancellation);
    }

    /// <summary>Sends SIGKILL to this process alone.</summary>
    public void Kill() => _process.Kill();

    /// <summary>Waits for the end, checks the exit code, and returns the output.</summary>
    public async Task<string> EndAsync(int exitCode)
    {
        await _process.WaitForExitAsync(TestContext.Current.CancellationToken);
        Lines.AddRange(await _unread.Reader.ReadAllAsync().ToListAsync(TestContext.Current.CancellationToken));
        string output = string.Join('\n', Lines);
        Assert.True(_process.ExitCode == exitCode, $"exit code {_process.ExitCode}:\n{output}");
        return output;
    }

    public async ValueTask DisposeAsync()
    {
        await ChildProcess.KillAsync(_process);
        _process.Dispose();
    }

    private void OnLine(object sender, DataReceivedEventArgs line)
    {
        if (line.Data is not null)
        {
            _unread.Writer.TryWrite(line.Data);
        }
        else if (Interlocked.Decrement(ref _openStreams) == 0)
        {
            _unread.Writer.Complete();
        }
    }
}
