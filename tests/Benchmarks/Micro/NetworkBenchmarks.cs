using BenchmarkDotNet.Attributes;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Benchmarks;

/// <summary>Sends messages between two machines over the simulated network, one message at a time.</summary>
public class NetworkBenchmarks
{
    private const int Messages = 2048;
    private const int MessageBytes = 100;
    private static readonly NetworkAddress Address = new("server", 7000);

    [Benchmark(OperationsPerInvoke = Messages)]
    public long Message() => CompletedRun.Of(async (world, platform) =>
    {
        Machine server = world.AddMachine("server", new MachineOptions());
        Task<ProcessExit> exited = server.Boot((machine, stop) => EchoAsync(machine.Network, stop)).Exited;
        await SendAllAsync(platform.Network);
        await exited;
    }).Steps;

    private static async Task SendAllAsync(INetwork network)
    {
        byte[] sent = new byte[MessageBytes];
        byte[] received = new byte[MessageBytes];
        await using IConnection connection = await network.ConnectAsync(Address, CancellationToken.None);
        for (int i = 0; i < Messages / 2; i++)
        {
            sent.AsSpan().Fill((byte)i);
            await connection.WriteAsync(sent, CancellationToken.None);
            Invariant.Check(await TryReadAsync(connection, received, CancellationToken.None), "each message is answered");
            Invariant.Check(sent.AsSpan().SequenceEqual(received), "the reply echoes the message");
        }
    }

    private static async Task EchoAsync(INetwork network, CancellationToken stop)
    {
        byte[] message = new byte[MessageBytes];
        await using IListener listener = await network.ListenAsync(Address, stop);
        await using IConnection connection = await listener.AcceptAsync(stop);
        while (await TryReadAsync(connection, message, stop))
        {
            await connection.WriteAsync(message, stop);
        }
    }

    // Returns false if the peer has closed its stream.
    private static async Task<bool> TryReadAsync(IConnection connection, Memory<byte> message, CancellationToken stop)
    {
        while (!message.IsEmpty)
        {
            int read = await connection.ReadAsync(message, stop);
            if (read == 0)
            {
                return false;
            }

            message = message[read..];
        }

        return true;
    }
}
