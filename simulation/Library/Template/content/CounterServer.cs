using System.Net;
using System.Net.Sockets;

namespace SimulatedTests1;

/// <summary>
/// The system under test: replace it with yours. It sends each client the next number, and never sends one twice, even after a power loss.
/// It uses nothing of SimGraph. In a test, its file and its sockets are those of a simulated machine.
/// </summary>
internal sealed class CounterServer
{
    public const int Port = 7000;

    /// <summary>Serves clients until the token is cancelled.</summary>
    public async Task RunAsync(CancellationToken stop)
    {
        using FileStream file = File.Open("count", FileMode.OpenOrCreate);
        var sequence = new Sequence(Load(file), number => Save(file, number));
        using var listener = new TcpListener(IPAddress.Any, Port);
        listener.Start();
        await ServeAsync(listener, sequence, stop);
    }

    private static async Task ServeAsync(TcpListener listener, Sequence sequence, CancellationToken stop)
    {
        while (true)
        {
            using Socket client = await listener.AcceptSocketAsync(stop);
            try
            {
                int number = sequence.Next();
                Console.WriteLine($"sending {number}");
                await client.SendAsync(BitConverter.GetBytes(number), stop);

                // The client confirms the number by closing the connection.
                await client.ReceiveAsync(new byte[1], stop);
            }
            catch (Exception failure) when (failure is IOException or SocketException)
            {
                // The disk has failed or the client has gone. The number is skipped.
            }
        }
    }

    private static int Load(FileStream file) => file.Length < sizeof(int) ? 0 : new BinaryReader(file).ReadInt32();

    private static void Save(FileStream file, int number)
    {
        file.Position = 0;
        file.Write(BitConverter.GetBytes(number));

        // Without this line the test fails, because a power loss destroys unflushed writes.
        file.Flush(flushToDisk: true);
    }
}
