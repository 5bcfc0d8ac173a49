using System.Net.Sockets;

namespace SimGraph.HostedPrograms;

internal static class Datagrams
{
    private const int Port = 26_001;

    public static async Task<int> PrintNumbersAsync()
    {
        using var socket = new UdpClient(Port);
        while (true)
        {
            Console.WriteLine($"{BitConverter.ToInt32((await socket.ReceiveAsync()).Buffer)}");
        }
    }

    public static int SendNumbers(string host)
    {
        using var socket = new UdpClient { EnableBroadcast = true };
        for (int i = 0; i < 500; i++)
        {
            socket.Send(BitConverter.GetBytes(i), host, Port);
            Thread.Sleep(50);
        }

        return 0;
    }
}
