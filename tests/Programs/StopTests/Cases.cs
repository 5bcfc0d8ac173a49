using System.Diagnostics;
using Xunit;

namespace StopTests;

/// <summary>Only those in expected.txt are reported.</summary>
public sealed class Cases
{
    private readonly Poller _poller = new(static () => Trace.WriteLine("polled"));

    [Fact]
    public Task Callback_after_an_awaited_stop() => StopAfterAsync(() => _poller.Start());

    [Fact]
    public void Callback_after_a_synchronous_stop()
    {
        _poller.Start();
        _poller.Stop();
    }

    [Fact]
    public Task Work_that_has_seen_its_token() => StopAfterAsync(() => _poller.Start(checksToken: true));

    [Fact]
    public Task Work_that_has_seen_its_flag() => StopAfterAsync(() => _poller.Start(checksFlag: true));

    [Fact]
    public Task Returned_task() => StopAfterAsync(() => _ = _poller.RunAsync());

    [Fact]
    public Task Job_of_a_shared_queue() => StopAfterAsync(() => _poller.Delegate(new SharedQueue()));

    [Fact]
    public void Object_that_is_never_stopped() => _poller.Start();

    [Fact]
    public Task Work_of_a_factory() => Sampler.Start(awaitsLoop: false).StopAsync(TimeSpan.FromSeconds(5));

    [Fact]
    public Task Stop_with_a_short_limit() => Sampler.Start(awaitsLoop: true).StopAsync(TimeSpan.FromMilliseconds(50));

    [Fact]
    public void Forgotten_child() => new Session(disposesChild: false).Dispose();

    [Fact]
    public void Forgotten_child_of_a_base_class() => new ControlLine().Close();

    [Fact]
    public void Disposed_child() => new Session(disposesChild: true).Dispose();

    [Fact]
    public async Task Overlapping_disposals()
    {
        await using var connection = new Connection();
        await connection.OpenAsync();
    }

    private async Task StopAfterAsync(Action start)
    {
        start();
        await Task.Delay(50);
        await _poller.StopAsync();
    }
}
