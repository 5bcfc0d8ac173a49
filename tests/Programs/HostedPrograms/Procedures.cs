using System.Net;
using System.Net.Sockets;

namespace SimGraph.HostedPrograms;

/// <summary>A server with many procedures, and a client that calls each once and repeats a call whose connection breaks.</summary>
internal static class Procedures
{
    private const int Port = 80;

    /// <summary>Exits with 3 if the procedure with this number runs twice. All others are idempotent.</summary>
    public static async Task<int> ServeAsync(int fragile)
    {
        using var listener = new TcpListener(IPAddress.Any, Port);
        listener.Start();
        int executions = 0;
        while (true)
        {
            using TcpClient client = await listener.AcceptTcpClientAsync();
            try
            {
                using var reader = new StreamReader(client.GetStream());
                while (await reader.ReadLineAsync().WaitAsync(TimeSpan.FromSeconds(20)) is { } line)
                {
                    if (line == RequestOf(fragile) && ++executions > 1)
                    {
                        return 3;
                    }

                    if (line.Length == 0)
                    {
                        await client.Client.SendAsync("HTTP/1.1 204 No Content\r\n\r\n"u8.ToArray());
                    }
                }
            }
            catch (Exception failure) when (failure is IOException or SocketException or TimeoutException or InvalidOperationException)
            {
                // The client connects again.
            }
        }
    }

    public static async Task<int> CallAsync(string host, int count)
    {
        using var client = new HttpClient { BaseAddress = new Uri($"http://{host}:{Port}") };
        for (int number = 0; number < count;)
        {
            try
            {
                using HttpResponseMessage answer = await client.PostAsync(new Uri(PathOf(number), UriKind.Relative), content: null);
                number++;
            }
            catch (Exception failure) when (failure is HttpRequestException or OperationCanceledException or SocketException)
            {
                await Task.Delay(TimeSpan.FromSeconds(1));
            }
        }

        return 0;
    }

    private static string PathOf(int number) => $"/run-{(char)('a' + (number / 26))}{(char)('a' + (number % 26))}";

    private static string RequestOf(int number) => $"POST {PathOf(number)} HTTP/1.1";
}
