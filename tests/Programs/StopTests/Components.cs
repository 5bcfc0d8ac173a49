using System.Threading.Channels;

namespace StopTests;

/// <summary>Each of its loops is signaled by the stop, and none is awaited.</summary>
internal sealed class Poller(Action callback)
{
    private readonly CancellationTokenSource _stop = new();
    private volatile bool _isStopped;

    public void Start(bool checksToken = false, bool checksFlag = false) => _ = PollAsync(checksToken, checksFlag);

    public Task RunAsync() => PollAsync(checksToken: false, checksFlag: false);

    public void Delegate(SharedQueue queue) => queue.Add(() => callback());

    public Task StopAsync()
    {
        Stop();
        return Task.CompletedTask;
    }

    public void Stop()
    {
        _isStopped = true;
        _stop.Cancel();
    }

    private async Task PollAsync(bool checksToken, bool checksFlag)
    {
        for (bool isLast = false; !isLast && !_stop.IsCancellationRequested;)
        {
            await Task.Delay(100).ConfigureAwait(false);
            isLast = (checksToken && _stop.IsCancellationRequested) || (checksFlag && _isStopped);
            callback();
        }
    }
}

/// <summary>Its worker starts with the first job, in the execution context of that caller.</summary>
internal sealed class SharedQueue
{
    private readonly Channel<Action> _jobs = Channel.CreateBounded<Action>(1);
    private Task? _worker;

    public void Add(Action job)
    {
        _jobs.Writer.TryWrite(job);
        _worker ??= WorkAsync();
    }

    private async Task WorkAsync()
    {
        await foreach (Action job in _jobs.Reader.ReadAllAsync().ConfigureAwait(false))
        {
            await Task.Delay(100).ConfigureAwait(false);
            job();
        }
    }
}

internal sealed class Heartbeat : IDisposable
{
    private readonly Timer _timer = new(static _ => { }, null, 1000, 1000);

    public void Dispose() => _timer.Dispose();
}

internal sealed class Session(bool disposesChild) : IDisposable
{
    private readonly Heartbeat _heartbeat = new();

    public void Dispose() => (disposesChild ? _heartbeat : null)?.Dispose();
}

internal abstract class Line
{
    private readonly Heartbeat _heartbeat = new();

    public override string ToString() => $"{_heartbeat}";

    public void Close() => GC.KeepAlive(this);
}

internal sealed class ControlLine : Line;

internal sealed class Connection : IAsyncDisposable
{
    private MemoryStream? _stream;

    public async Task OpenAsync()
    {
        await Task.Delay(10);
        _stream = new MemoryStream();
    }

    public async ValueTask DisposeAsync()
    {
        await Task.Delay(10);
        await Interlocked.Exchange(ref _stream, null)!.DisposeAsync();
    }
}
