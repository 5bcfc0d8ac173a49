using SimGraph.Runtime;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Network;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Simulation;

public sealed class CallsAreAwaitedTests
{
    private static readonly NetworkAddress Address = new("m", 7);

    public static TheoryData<string, string> Resources => new()
    {
        { "file", "closes a " }, { "lock", "closes a " }, { "listener", "closes m:7 " }, { "connection", "closes the connection to m:7 " },
        { "write", "writes to m:7 " },
    };

    [Theory]
    [MemberData(nameof(Resources))]
    public void An_unawaited_call_is_a_violation_if_the_machine_enables_the_check(string resource, string message)
    {
        Violation? found = Run(resource, isChecked: true, isAwaited: false).Violation;
        Assert.Equal((ViolationClass.Leak, "leak.not-awaited"), (found?.Class, found?.Name));
        Assert.Contains(message, found!.Message, StringComparison.Ordinal);
        Assert.Null(Run(resource, isChecked: false, isAwaited: false).Violation);
    }

    [Theory]
    [InlineData("file")]
    [InlineData("lock")]
    [InlineData("listener")]
    [InlineData("connection")]
    [InlineData("write")]
    public void The_check_does_not_change_a_correct_run(string resource)
    {
        RunResult result = Run(resource, isChecked: true, isAwaited: true);
        Assert.Null(result.Violation);
        Assert.Equal(Run(resource, isChecked: false, isAwaited: true).Hash, result.Hash);
    }

    private static RunResult Run(string resource, bool isChecked, bool isAwaited) => Worlds.Run(1, async (world, _) =>
        await world.AddMachine("m", new MachineOptions { CallsAreAwaited = isChecked }).Boot(async (platform, stopping) =>
        {
            // Both resources are closed in the same step as the call: an awaited close must not hide the unawaited call before it.
            await using IListener listener = await platform.Network.ListenAsync(Address, stopping);
            await using IAsyncDisposable opened = await OpenAsync(platform, resource, listener, stopping);
            ValueTask call = resource == "write" ? ((IConnection)opened).WriteAsync(new byte[1], stopping) : opened.DisposeAsync();
            await (isAwaited ? call : ValueTask.CompletedTask);
        }).Exited);

    private static async Task<IAsyncDisposable> OpenAsync(
        IPlatform platform, string resource, IListener listener, CancellationToken stopping) => resource switch
        {
            "file" => await platform.Disk.OpenAsync("a", FileOpenMode.CreateNew, stopping),
            "lock" => await platform.Disk.LockAsync("a", stopping),
            "connection" or "write" => await platform.Network.ConnectAsync(Address, stopping),
            _ => listener,
        };
}
