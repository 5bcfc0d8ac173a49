using System.Collections.Concurrent;
using Xunit;

namespace StopTests;

/// <summary>Objects that stop other objects.</summary>
public sealed class Parts
{
    [Fact]
    public async Task Outer_stop_that_waits_for_the_work_of_its_part()
    {
        var server = new Server();
        server.Start();
        await Task.Delay(50);
        await server.StopAsync();
    }

    [Fact]
    public async Task Scheduler_that_is_disposed_before_its_task_begins()
    {
        var monitor = new Watchman();
        monitor.Start();
        await Task.Delay(50);
        await monitor.StopAsync();
    }
}

internal sealed class Acceptor
{
    private int _served;

    public void Start(List<Task> sessions) => sessions.Add(ServeAsync());

    public Task StopAsync() => Task.FromResult(Volatile.Read(ref _served));

    private async Task ServeAsync()
    {
        await Task.Delay(200);
        Interlocked.Increment(ref _served);
    }
}

internal sealed class Server
{
    private readonly Acceptor _acceptor = new();
    private readonly List<Task> _sessions = [];

    public void Start() => _acceptor.Start(_sessions);

    public async Task StopAsync()
    {
        await _acceptor.StopAsync();
        await Task.WhenAll(_sessions);
    }
}

internal sealed class Watchman
{
    private OneThread? _scheduler;
    private Task _watch = Task.CompletedTask;

    public void Start()
    {
        _scheduler = new OneThread();
        _watch = Task.Factory.StartNew(Watch, CancellationToken.None, TaskCreationOptions.None, _scheduler);
    }

    public async Task StopAsync()
    {
        _scheduler!.Dispose();
        await _watch;
    }

    private void Watch() => GC.KeepAlive(this);
}

internal sealed class OneThread : TaskScheduler, IDisposable
{
    private readonly BlockingCollection<Task> _queue = [];
    private volatile bool _isDisposed;

    public OneThread() => new Thread(Serve) { IsBackground = true }.Start();

    public void Dispose()
    {
        _isDisposed = true;
        _queue.CompleteAdding();
    }

    protected override void QueueTask(Task task) => _queue.Add(task);

    protected override bool TryExecuteTaskInline(Task task, bool taskWasPreviouslyQueued) => false;

    protected override IEnumerable<Task> GetScheduledTasks() => _queue;

    private void Serve()
    {
        while (!_isDisposed && _queue.TryTake(out Task? task, Timeout.Infinite))
        {
            TryExecuteTask(task);
        }
    }
}
