using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Testing;
using Xunit;

namespace SimGraph.Tests.Interception;

/// <summary>A thread can stall until a late answer, and under <see cref="RandomFaults"/> until a timeout.</summary>
public sealed class LongStallTests
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_late_answer_overtakes_the_registration_of_its_request(bool registersLate) => Assert.Equal(
        registersLate,
        Enumerable.Range(1, 100).Any(seed => Runs.Of(
            (world, _) =>
            {
                world.AddMachine("server", new()).Boot(static (_, stop) => EchoAsync(stop));
                return world.AddMachine("client", new()).Boot((_, _) => CallAsync(registersLate)).Exited;
            },
            (ulong)seed).Violation is not null));

    [Fact]
    public void Without_faults_no_stall_lets_the_timeout_of_another_machine_expire() => Assert.All(Enumerable.Range(1, 200), static seed =>
        Runs.Passing(
            static (world, _) =>
            {
                world.AddMachine("client", new()).Boot(static (_, stop) => BeatAsync(stop));
                return world.AddMachine("server", new()).Boot(static async (_, stop) =>
                {
                    using var listener = new TcpListener(IPAddress.Any, 7000);
                    listener.Start();
                    using TcpClient client = await listener.AcceptTcpClientAsync(stop);
                    for (int beat = 0; beat < 10; beat++)
                    {
                        Task read = client.GetStream().ReadExactlyAsync(new byte[1], stop).AsTask();
                        await read.WaitAsync(TimeSpan.FromMilliseconds(15), stop);
                    }
                }).Exited;
            },
            (ulong)seed));

    [Fact]
    public void A_stall_lets_a_timeout_overtake_a_thread_and_the_story_names_it() => Assert.Matches(
        @"(?s)InvalidOperationException.*FAULT a thread in LongStallTests.CompleteAsync \(LongStallTests.cs:\d+\) of m gets no processor",
        Assert.Throws<SimulationFailedException>(() => SimulationTest.Run(
            Racing(MachineFaultKind.Pause), options: new() { Seeds = 400, RepeatsInNewProcess = false })).Message);

    [Fact]
    public void A_list_of_faults_without_pauses_has_no_stalls() =>
        Assert.All(Enumerable.Range(1, 100), static seed => Runs.Passing(Racing(MachineFaultKind.CutOff), (ulong)seed));

    private static Func<World, Runtime.IPlatform, Task> Racing(MachineFaultKind kind) => (world, harness) =>
    {
        Machine machine = world.AddMachine("m", new());
        machine.Boot(static (_, stop) => CompleteAsync(stop));
        return RandomFaults.RunAsync(world, harness, TimeSpan.FromSeconds(5), [machine], new() { Kinds = [kind] });
    };

    // No pause of the whole machine falls into one step.
    private static async Task CompleteAsync(CancellationToken stop)
    {
        for (; ; await Task.Delay(200, stop))
        {
            var result = new TaskCompletionSource();
            using var timeout = new CancellationTokenSource();
            using CancellationTokenRegistration expiry = timeout.Token.Register(() => result.TrySetResult());
            timeout.CancelAfter(100);
            result.SetResult();
        }
    }

    private static async Task BeatAsync(CancellationToken stop)
    {
        await Task.Delay(10, stop);
        using var client = new TcpClient();
        await client.ConnectAsync("server", 7000, stop);
        Task<int> closed = client.GetStream().ReadAsync(new byte[1], stop).AsTask();
        for (int beats = 0; Interlocked.Increment(ref beats) <= 10; await Task.Delay(2, stop))
        {
            await client.GetStream().WriteAsync(new byte[1], stop);
            Interlocked.MemoryBarrier();
        }

        await closed;
    }

    private static async Task EchoAsync(CancellationToken stop)
    {
        using var listener = new TcpListener(IPAddress.Any, 7000);
        listener.Start();
        using TcpClient client = await listener.AcceptTcpClientAsync(stop);
        for (byte[] id = new byte[1]; await client.GetStream().ReadAsync(id, stop) == 1; await client.GetStream().WriteAsync(id, stop))
        {
            await Task.Delay(5, stop);
        }
    }

    private static async Task CallAsync(bool registersLate)
    {
        await Task.Delay(10);
        using var client = new TcpClient();
        await client.ConnectAsync("server", 7000);
        NetworkStream stream = client.GetStream();
        var pending = new ConcurrentDictionary<byte, TaskCompletionSource>();
        Task reader = Task.Run(async () =>
        {
            for (byte[] id = new byte[1]; await stream.ReadAsync(id) == 1;)
            {
                pending.GetValueOrDefault(id[0])?.SetResult();
            }
        });
        for (byte id = 0; id < 10; id++)
        {
            var answer = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            pending[registersLate ? byte.MaxValue : id] = answer;
            await stream.WriteAsync(new[] { id });
            pending[id] = answer;
            await answer.Task.WaitAsync(TimeSpan.FromSeconds(1));
        }

        client.Client.Shutdown(SocketShutdown.Send);
        await reader;
    }
}
