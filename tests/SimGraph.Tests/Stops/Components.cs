// Components as users write them: with everyday .NET on the platform's clock, network and disk, and without a TaskScope.

using System.Threading.Channels;
using Microsoft.Extensions.Hosting;
using SimGraph.Runtime;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Network;

#pragma warning disable CA1001, VSTHRD003, VSTHRD103 // Their stops end them, and await the tasks that they keep.

namespace SimGraph.Tests.Stops;

internal sealed class EchoServer(IPlatform platform, Mistake mistake = Mistake.None)
{
    public static readonly NetworkAddress Address = new("server", 7000);

    public static async Task AskAsync(IPlatform platform, CancellationToken token)
    {
        await using IConnection connection = await platform.Network.ConnectAsync(Address, token);
        await connection.WriteAsync(new byte[1], token);
        _ = await connection.ReadAsync(new byte[1], token) == 1 ? 0 : throw new IOException("no answer");
    }

    public async Task RunAsync(CancellationToken stop)
    {
        List<Task> handlers = [];
        await using IListener listener = await platform.Network.ListenAsync(Address, stop);
        try
        {
            while (true)
            {
                handlers.Add(AnswerAsync(await listener.AcceptAsync(stop), mistake == Mistake.ReadLacksToken ? default : stop));
            }
        }
        finally
        {
            bool forgets = mistake == Mistake.HandlersAreForgotten
                || (mistake == Mistake.FailedRunLeavesHandlers && !stop.IsCancellationRequested);
            await Task.WhenAll(forgets ? [] : handlers);
        }
    }

    private async Task AnswerAsync(IConnection accepted, CancellationToken stop)
    {
        await using IConnection connection = accepted;
        try
        {
            await connection.ReadAsync(new byte[1], stop);
            await Task.Delay(TimeSpan.FromMilliseconds(1), platform.Clock, CancellationToken.None);
            await connection.WriteAsync(new byte[1], stop);
        }
        catch (Exception exception) when (exception is IOException or OperationCanceledException)
        {
            // The client has gone, or the server stops.
        }
    }
}

/// <summary>Asks an <see cref="EchoServer"/> every second. Its timer lives until the disposal.</summary>
internal sealed class Heartbeat(IPlatform platform, Mistake mistake) : IDisposable
{
    private readonly CancellationTokenSource _stopping = new();
    private ITimer? _timer;
    private Task _loop = Task.CompletedTask;

    public void Start()
    {
        _timer = platform.Clock.CreateTimer(static _ => { }, null, TimeSpan.FromMinutes(1), TimeSpan.FromMinutes(1));
        _loop = BeatAsync(_stopping.Token);
    }

    public async Task StopAsync()
    {
        _stopping.Cancel();
        await (mistake == Mistake.LoopIsNotAwaited ? Task.CompletedTask : _loop);
    }

    public void Dispose() => (mistake == Mistake.TimerKeepsRunning ? null : _timer)?.Dispose();

    private async Task BeatAsync(CancellationToken stop)
    {
        while (true)
        {
            await Task.Delay(TimeSpan.FromSeconds(1), platform.Clock, mistake == Mistake.LoopLacksToken ? default : stop);
            try
            {
                await EchoServer.AskAsync(platform, mistake is Mistake.LoopLacksToken or Mistake.ReconnectLacksToken ? default : stop);
            }
            catch (IOException) when (mistake != Mistake.LoopThrows)
            {
                // The next beat tries again.
            }
            catch (IOException)
            {
                throw new NotSupportedException("a lost beat");
            }
        }
    }
}

/// <summary>Appends bytes to a file in the background, and answers each caller when its byte is flushed.</summary>
internal sealed class Journal(IPlatform platform, Mistake mistake) : IAsyncDisposable
{
    private readonly Channel<TaskCompletionSource> _queue = Channel.CreateUnbounded<TaskCompletionSource>();
    private readonly TaskCompletionSource _never = new();
    private Task _writing = Task.CompletedTask;
    private bool _isDisposed;

    public static async Task<Journal> OpenAsync(IPlatform platform, Mistake mistake)
    {
        var journal = new Journal(platform, mistake);
        await journal.StartAsync(CancellationToken.None);
        return journal;
    }

    public async Task StartAsync(CancellationToken token)
    {
        if (_writing.IsCompleted)
        {
            Task<IFile> opening = platform.Disk.OpenAsync("journal", FileOpenMode.OpenOrCreate, token).AsTask();
            if (mistake == Mistake.StopMissesStart)
            {
                await opening;
            }

            _writing = WriteAsync(opening);
            await opening;
        }
    }

    public async Task AppendAsync()
    {
        var flushed = new TaskCompletionSource();
        ObjectDisposedException.ThrowIf(!_queue.Writer.TryWrite(flushed), this);
        _ = mistake == Mistake.CallForgetsWork ? WatchAsync() : Task.CompletedTask;
        await flushed.Task;
    }

    public async ValueTask DisposeAsync()
    {
        if (!_isDisposed || mistake != Mistake.SecondStopReturnsEarly)
        {
            _isDisposed = true;
            _ = mistake == Mistake.StopMissesStart && _writing.IsCompleted || _queue.Writer.TryComplete();
            await _writing;
        }
    }

    private async Task WatchAsync() => await _never.Task;

    private async Task WriteAsync(Task<IFile> opening)
    {
        IFile file = await opening;
        while (await _queue.Reader.WaitToReadAsync() && !(_isDisposed && mistake == Mistake.QueueIsNotDrained))
        {
            TaskCompletionSource flushed = await _queue.Reader.ReadAsync();
            try
            {
                await file.WriteAsync(file.Length, new byte[1], CancellationToken.None);
                await file.FlushAsync(CancellationToken.None);
                flushed.SetResult();
            }
            catch (IOException exception)
            {
                flushed.SetException(exception);
            }
        }

        await (mistake == Mistake.FileStaysOpen ? ValueTask.CompletedTask : file.DisposeAsync());
    }
}

/// <summary>Sweeps when it is asked, or after a second. It does not await the wait that loses that race.</summary>
internal sealed class Sweeper(IPlatform platform, Mistake mistake) : BackgroundService
{
    private readonly SemaphoreSlim _asked = new(0);

    public async Task AskAsync(CancellationToken token)
    {
        await Task.Delay(TimeSpan.FromMilliseconds(5), platform.Clock, token).ConfigureAwait(false);
        _asked.Release();
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (!stoppingToken.IsCancellationRequested)
        {
            using var round = CancellationTokenSource.CreateLinkedTokenSource(stoppingToken);
            Task pause = PauseAsync(round.Token);
            Task first = await Task.WhenAny(pause, _asked.WaitAsync(round.Token)).ConfigureAwait(false);
            round.Cancel();
            if (first == pause && mistake == Mistake.LoopThrows)
            {
                throw new NotSupportedException("nobody has asked");
            }

            Task sweep = Task.Run(() => SweepAsync(), CancellationToken.None);
            await (mistake == Mistake.HandlersAreForgotten ? Task.CompletedTask : sweep);
        }
    }

    private async Task PauseAsync(CancellationToken token) => await Task.Delay(TimeSpan.FromSeconds(1), platform.Clock, token);

    private async Task SweepAsync() => await Task.Delay(TimeSpan.FromMilliseconds(1), platform.Clock);
}

/// <summary>Refreshes itself when it is used after half an hour. Its disposal leaves the timeout of a race running.</summary>
internal sealed class Cache(IPlatform platform, Mistake mistake) : IAsyncDisposable
{
    private readonly ITimer _expiry = platform.Clock.CreateTimer(static _ => { }, null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
    private DateTimeOffset _filled = platform.Clock.GetUtcNow();
    private Task _refresh = Task.CompletedTask;
    private bool _isDisposed;

    public async Task GetAsync()
    {
        ObjectDisposedException.ThrowIf(_isDisposed, this);
        _expiry.Change(TimeSpan.FromSeconds(1), Timeout.InfiniteTimeSpan);
        if (platform.Clock.GetUtcNow() - _filled > TimeSpan.FromMinutes(30))
        {
            (_filled, _refresh) = (platform.Clock.GetUtcNow(), RefreshAsync());
        }

        await Task.WhenAny(Task.Delay(TimeSpan.FromMilliseconds(1), platform.Clock), Task.Delay(TimeSpan.FromSeconds(5), platform.Clock));
    }

    public async ValueTask DisposeAsync()
    {
        _isDisposed = true;
        await (mistake == Mistake.TimerKeepsRunning ? ValueTask.CompletedTask : _expiry.DisposeAsync());
        Task refresh = mistake == Mistake.RefreshIsForgotten ? Task.CompletedTask : _refresh;
        await Task.WhenAny(refresh, Task.Delay(TimeSpan.FromSeconds(5), platform.Clock));
    }

    private async Task RefreshAsync() => await Task.Delay(TimeSpan.FromMilliseconds(200), platform.Clock);
}

/// <summary>Has a loop and a file. It leaves the file open if the disk fails, as most code does.</summary>
internal sealed class Spool(Mistake mistake) : IAsyncDisposable
{
    private readonly TaskCompletionSource _closing = new();
    private IFile? _file;
    private Task? _loop;

    public static async Task<Spool> OpenAsync(IPlatform platform, Mistake mistake)
    {
        var spool = new Spool(mistake);
        spool._loop = mistake == Mistake.FailedOpenLeavesLoop ? spool.WaitAsync() : null;
        spool._file = await platform.Disk.OpenAsync("spool", FileOpenMode.OpenOrCreate, CancellationToken.None);
        await spool._file.WriteAsync(0, new byte[1], CancellationToken.None);
        spool._loop ??= spool.WaitAsync();
        return spool;
    }

    public async ValueTask DisposeAsync()
    {
        await (mistake == Mistake.FailedStopLeavesLoop ? _file!.FlushAsync(CancellationToken.None) : ValueTask.CompletedTask);
        _closing.SetResult();
        await _loop!;
        await _file!.FlushAsync(CancellationToken.None);
        await _file.DisposeAsync();
    }

    private async Task WaitAsync() => await _closing.Task;
}

/// <summary>Asks an <see cref="EchoServer"/> in its start, which fails if that is down. Then it cannot be stopped.</summary>
internal sealed class Registration(IPlatform platform)
{
    private readonly TaskCompletionSource _registered = new();

    public async Task StartAsync(CancellationToken token)
    {
        await EchoServer.AskAsync(platform, token);
        _registered.SetResult();
    }

    public Task StopAsync() => _registered.Task;
}
