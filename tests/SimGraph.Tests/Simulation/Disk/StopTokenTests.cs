using SimGraph.Runtime;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Messaging;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Simulation.Disk;

/// <summary>Tests the check that disk reads and network calls honour a task's stop request.</summary>
public sealed class StopTokenTests
{
    private static readonly CancellationToken NoToken = CancellationToken.None;
    private static readonly NetworkAddress Here = new("m", 1);

    public static TheoryData<string> NetworkCalls =>
        ["connect to", "accept at", "write to", "read from", "resolve", "send on", "receive on"];

    [Fact]
    public void A_read_with_an_uncancellable_token_is_a_violation_even_without_a_stop() =>
        AssertStopIgnored("can never be cancelled", (disk, _) => disk.ExistsAsync("a", NoToken).AsTask());

    [Fact]
    public void A_read_that_begins_after_the_stop_with_another_token_is_a_violation()
    {
        using var other = new CancellationTokenSource();
        CancellationToken unrelated = other.Token;
        AssertStopIgnored("ignores its stop request", async (disk, _) =>
        {
            while (true)
            {
                await disk.ExistsAsync("a", unrelated);
            }
        });
    }

    [Fact]
    public void Reads_with_the_tasks_own_token_and_writes_without_a_token_are_allowed()
    {
        RunResult result = Run(isChecked: true, async (disk, stopping) =>
        {
            try
            {
                while (true)
                {
                    await disk.ListAsync("", stopping);
                }
            }
            finally
            {
                await using IFile file = await disk.OpenAsync("last", FileOpenMode.CreateNew, NoToken);
                await file.WriteAsync(0, new byte[] { 1 }, NoToken);
                await file.FlushAsync(NoToken);
            }
        });
        Assert.Null(result.Violation);
    }

    [Theory]
    [MemberData(nameof(NetworkCalls))]
    public void A_network_call_with_an_uncancellable_token_is_a_violation(string call)
    {
        Violation found = Run(isChecked: true, (platform, stopping) => UseNetworkAsync(platform, call, stopping)).Violation!;
        Assert.Equal("liveness.stop-unheard", found.Name);
        Assert.Matches($"begins to {call} (m|socket-)", found.Message);
    }

    [Fact]
    public void Network_calls_with_the_tasks_own_token_are_allowed() =>
        Assert.Null(Run(isChecked: true, (platform, stopping) => UseNetworkAsync(platform, string.Empty, stopping)).Violation);

    [Fact]
    public void The_check_is_off_unless_the_machine_enables_it() =>
        Assert.Null(Run(isChecked: false, (disk, _) => disk.ExistsAsync("a", NoToken).AsTask()).Violation);

    private static void AssertStopIgnored(string how, Func<IDisk, CancellationToken, Task> body)
    {
        RunResult result = Run(isChecked: true, body);
        Assert.Equal(ViolationClass.Liveness, result.Violation!.Class);
        Assert.Equal("liveness.stop-unheard", result.Violation.Name);
        Assert.Contains("work/reader", result.Violation.Message, StringComparison.Ordinal);
        Assert.Contains(how, result.Violation.Message, StringComparison.Ordinal);
    }

    private static async Task UseNetworkAsync(IPlatform platform, string uncancellableCall, CancellationToken stopping)
    {
        CancellationToken TokenOf(string call) => call == uncancellableCall ? NoToken : stopping;
        await using IListener listener = await platform.Network.ListenAsync(Here, stopping);
        Task<IConnection> accepting = listener.AcceptAsync(TokenOf("accept at")).AsTask();
        await using IConnection dialled = await platform.Network.ConnectAsync(Here, TokenOf("connect to"));
        await using IConnection accepted = await accepting;
        await accepted.WriteAsync(new byte[1], TokenOf("write to"));
        Assert.Equal(1, await dialled.ReadAsync(new byte[1], TokenOf("read from")));
        Assert.Equal(["m"], await platform.Names.ResolveAsync("m", TokenOf("resolve")));
        await using IMessageSocket pull = platform.Messaging.Open(MessageSocketKind.Pull, new MessageSocketOptions());
        await using IMessageSocket push = platform.Messaging.Open(MessageSocketKind.Push, new MessageSocketOptions());
        await push.ConnectAsync(await pull.BindAsync(Here with { Port = 2 }, stopping), stopping);
        await push.SendAsync(new Message(new byte[1]), TokenOf("send on"));
        await pull.ReceiveAsync(TokenOf("receive on"));
    }

    private static RunResult Run(bool isChecked, Func<IDisk, CancellationToken, Task> body) =>
        Run(isChecked, (platform, stopping) => body(platform.Disk, stopping));

    private static RunResult Run(bool isChecked, Func<IPlatform, CancellationToken, Task> body) => Worlds.Run(1, async (world, _) =>
        await world.AddMachine("m", new MachineOptions { RequiresStopTokens = isChecked }).Boot(async (platform, _) =>
        {
            var scope = new TaskScope(platform.Tasks, "work");
            scope.Run("reader", stopping => body(platform, stopping));
            await platform.Clock.DelayAsync(TimeSpan.FromMilliseconds(50), NoToken);
            await scope.StopAsync();
        }).Exited);
}
