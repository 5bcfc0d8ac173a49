using System.Net;
using System.Net.Sockets;

namespace SimGraph.HostedPrograms;

internal static class Echo
{
    private const int Port = 7000;

    public static async Task<int> ServeAsync()
    {
        using var listener = new TcpListener(IPAddress.Any, Port);
        listener.Start();
        while (true)
        {
            _ = AnswerAsync(await listener.AcceptTcpClientAsync());
        }
    }

    public static async Task<int> CallAsync(string host)
    {
        string[] answers = await Task.WhenAll(Enumerable.Range(0, 3).Select(i => AskAsync(host, $"call {i}")));
        Console.WriteLine(string.Join(", ", answers));
        try
        {
            using var refused = new TcpClient(host, Port + 1);
            return 1;
        }
        catch (SocketException exception)
        {
            Console.WriteLine(exception.SocketErrorCode);
            return 0;
        }
    }

    private static async Task AnswerAsync(TcpClient client)
    {
        using (client)
        {
            await client.GetStream().CopyToAsync(client.GetStream());
        }
    }

    private static async Task<string> AskAsync(string host, string text)
    {
        using var client = new TcpClient(host, Port);
        NetworkStream stream = client.GetStream();
        using var writer = new StreamWriter(stream);
        await writer.WriteAsync(text);
        await writer.FlushAsync();
        client.Client.Shutdown(SocketShutdown.Send);
        using var reader = new StreamReader(stream);
        return await reader.ReadToEndAsync();
    }
}
