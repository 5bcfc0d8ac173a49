using System.Diagnostics;
using System.Threading.Tasks.Dataflow;
using Xunit;

namespace StopTests;

/// <summary>Stops that return before their work invokes a delegate.</summary>
public sealed class Callbacks
{
    private readonly List<string> _lines = [];

    [Fact]
    public Task Log_line() => new Notifier { Log = _lines.Add }.Start(delay: 0).StopAsync();

    [Fact]
    public Task Late_log_line() => new Notifier { Log = static line => Trace.WriteLine(line) }.Start(delay: 500).StopAsync();

    [Fact]
    public Task Delegate_that_only_logs() => new Notifier { Deliver = static item => Trace.WriteLine(item) }.Start(delay: 0).StopAsync();

    [Fact]
    public Task Late_delegate_that_only_logs() =>
        new Notifier { Deliver = static item => Trace.WriteLine($"got {item}") }.Start(delay: 500).StopAsync();

    [Fact]
    public Task Late_line_in_a_list() => new Reporter(_lines.Add).StopAsync();

    [Fact]
    public Task Delegate_that_counts()
    {
        int delivered = 0;
        return new Notifier { Deliver = item => delivered += item }.Start(delay: 0).StopAsync();
    }

    [Fact]
    public async Task Callback_that_is_under_way()
    {
        var courier = new Courier(item => _lines.Add($"{item}"));
        courier.Send(1);
        await Task.Delay(100);
        await courier.StopAsync();
    }

    [Fact]
    public async Task Work_that_a_package_runs()
    {
        var pipeline = new Pipeline();
        pipeline.Post(1);
        await Task.Delay(1000);
        await pipeline.CloseAsync();
    }

    [Fact]
    public async Task Signal_beside_a_completion()
    {
        var notifier = new JoinableNotifier(() => _lines.Add("done"));
        notifier.Start();
        notifier.Shutdown();
        await Task.Delay(1000);
    }

    [Fact]
    public Task Awaited_signal_beside_a_completion()
    {
        var notifier = new JoinableNotifier(() => _lines.Add("done"));
        notifier.Start();
        return notifier.StopAsync();
    }

    [Fact]
    public void Signal_beside_a_join()
    {
        var crew = new Crew(() => _lines.Add("done"));
        crew.Stop();
        crew.Join();
    }
}

internal sealed class Notifier
{
    public Action<string>? Log { get; init; }

    public Action<int>? Deliver { get; init; }

    public Notifier Start(int delay)
    {
        _ = Task.Run(async () =>
        {
            await Task.Delay(delay);
            Log?.Invoke("delivering");
            Deliver?.Invoke(1);
        });
        return this;
    }

    public Task StopAsync() => Task.FromResult(Log);
}

internal sealed class Reporter
{
    private readonly Task _report;

    public Reporter(Action<string> receive) => _report = ReportAsync(receive);

    public Task StopAsync() => Task.FromResult(_report.IsCompleted.ToString());

    private static async Task ReportAsync(Action<string> receive)
    {
        await Task.Delay(500);
        receive("line");
    }
}

/// <summary>Checks its token, but its stop does not wait for a delivery that has passed that check.</summary>
internal sealed class Courier(Action<int> deliver)
{
    private readonly CancellationTokenSource _stop = new();

    public void Send(int item) => _ = Task.Run(() => deliver(item), _stop.Token);

    public Task StopAsync() => _stop.CancelAsync();
}

/// <summary>Has no task, thread or timer of its own.</summary>
internal sealed class Pipeline
{
    private readonly TransformBlock<int, int> _delay = new(static item => Task.Delay(200).ContinueWith(_ => item, TaskScheduler.Default));
    private int _sum;

    public Pipeline() =>
        _delay.LinkTo(new ActionBlock<int>(item => _sum += item), new DataflowLinkOptions { PropagateCompletion = true });

    public void Post(int item) => _delay.Post(item);

    public Task CloseAsync()
    {
        _delay.Complete();
        return Task.CompletedTask;
    }
}

internal sealed class JoinableNotifier(Action done)
{
    private readonly CancellationTokenSource _stop = new();

    public Task Completion { get; private set; } = Task.CompletedTask;

    public bool IsStopped { get; private set; }

    public void Start() => Completion = NotifyAsync();

    public void Shutdown() => IsStopped = true;

    public async Task StopAsync() => await _stop.CancelAsync().ConfigureAwait(false);

    private async Task NotifyAsync()
    {
        await Task.Delay(100);
        done();
    }
}

internal sealed class Crew
{
    private readonly List<Thread> _threads = [];

    public Crew(Action done)
    {
        _threads.Add(new Thread(() =>
        {
            Thread.Sleep(100);
            done();
        }));
        _threads[0].Start();
    }

    public bool IsStopped { get; private set; }

    public void Stop() => IsStopped = true;

    public void Join() => _threads.ForEach(static thread => thread.Join());
}
