using System.Diagnostics;
using Xunit;

namespace StopTests;

/// <summary>Each stop returns before the queued work has begun, which then invokes a delegate.</summary>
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
    public Task Delegate_that_counts()
    {
        int delivered = 0;
        return new Notifier { Deliver = item => delivered += item }.Start(delay: 0).StopAsync();
    }

    [Fact]
    public async Task Signal_beside_a_completion()
    {
        var notifier = new JoinableNotifier(() => _lines.Add("done"));
        notifier.Start();
        notifier.Shutdown();
        await Task.Delay(1000);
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

internal sealed class JoinableNotifier(Action done)
{
    public Task Completion { get; private set; } = Task.CompletedTask;

    public bool IsStopped { get; private set; }

    public void Start() => Completion = NotifyAsync();

    public void Shutdown() => IsStopped = true;

    private async Task NotifyAsync()
    {
        await Task.Delay(100);
        done();
    }
}
